package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * Finds the entities that were erased while a backup was copying them. The backup has only their
 * first records, from which an actor would recover a state that it never had. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class ErasedEntities {

  /**
   * @param copiedTo the events up to this sequence number are in the backup, or deleted
   */
  private record Progress(long highest, long copiedTo) {
    static final Progress NONE = new Progress(0, 0);
  }

  private final Map<String, Progress> incomplete = new TreeMap<>();
  private final Set<String> reused = new TreeSet<>();

  /** A backup without a catalog is of a build that cannot erase. */
  private boolean hasCatalog;

  /** Takes the next record of the backup. */
  public void add(Object record) {
    if (record instanceof Catalog) {
      hasCatalog = true;
    } else if (record instanceof Entity part && hasCatalog) {
      add(part);
    } else if (record instanceof SavePart part) {
      incomplete.remove(part.id()); // a snapshot is written whole, after the last event
    }
  }

  private void add(Entity part) {
    Progress before = incomplete.getOrDefault(part.id(), Progress.NONE);
    if (part.highest() < before.highest()) {
      reused.add(part.id());
    }
    long last = part.events().isEmpty() ? 0 : part.events().getLast().event().number();
    long copiedTo = Math.max(before.copiedTo(), Math.max(last, part.deletedTo()));
    boolean lacksSnapshot = part.highest() > 0 && part.newest().parts() > 0;
    if (copiedTo < part.highest() || lacksSnapshot) {
      incomplete.put(part.id(), new Progress(part.highest(), copiedTo));
    } else {
      incomplete.remove(part.id());
    }
  }

  /** Returns their ids, once all records were added. */
  public Set<String> ids() {
    var ids = new TreeSet<>(reused);
    ids.addAll(incomplete.keySet());
    return ids;
  }
}
