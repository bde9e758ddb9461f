package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Archive.Data;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import org.apiguardian.api.API;

/** Counts the persistence ids and events among the records of a backup. Not thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Tally {

  private String lastId = "";
  private long ids;
  private long events;

  public void add(Object record) {
    if (record instanceof Entity part) {
      ids += part.id().equals(lastId) ? 0 : 1;
      events += part.events().size();
      lastId = part.id();
    } else if (record instanceof Data data) {
      ids += data.ids();
      events += data.events();
    }
  }

  public long ids() {
    return ids;
  }

  public long events() {
    return events;
  }
}
