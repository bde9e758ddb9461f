package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.JournalBackup.Content;
import dev.troupe.clusterjournal.protocol.Archive.Data;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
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

  public Content content() {
    return new Content(ids, events);
  }

  /** Counts the records, and reports progress at a limited rate. */
  public Flow<Object, Object, NotUsed> counting(Consumer<Content> progress) {
    record Counted(Object record, Content all) {}
    return Flow.create()
        .map(
            record -> {
              add(record);
              return new Counted(record, content());
            })
        .wireTap(
            Flow.of(Counted.class)
                .map(Counted::all)
                .throttle(1, Duration.ofSeconds(1))
                .to(Sink.foreach(progress::accept)))
        .map(Counted::record);
  }
}
