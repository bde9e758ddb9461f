package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.simulation.fault.DiskChange;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The replacement of a node's disk by its latest backup. */
record Restore(String node, Call backup, Call replacement) {

  static List<Restore> all(History history) {
    var backups = new TreeMap<String, Call>();
    var restores = new ArrayList<Restore>();
    for (Call call : history.calls("disk-changed")) {
      String node = Fields.argument(call).text("node");
      String change = Fields.argument(call).text("change");
      if (change.equals(DiskChange.BACKUP.key())) {
        backups.put(node, call);
      } else if (change.equals(DiskChange.OLD_DISK.key()) && backups.containsKey(node)) {
        restores.add(new Restore(node, backups.get(node), call));
      }
    }
    return restores;
  }

  /** Returns whether this may have erased the write from the replica that was read. */
  boolean erased(Written write, ReadResult look) {
    return Fields.argument(look.call()).text("node").equals(node)
        && !write.call().endedBefore(backup)
        && !replacement.endedBefore(write.call());
  }
}
