package dev.troupe.checkers.txn;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.txn.Writers.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the anomalies that one or two transactions show, without searching for cycles. */
record DirectAnomalies(Versions versions, Writers writers, List<Finding> findings) {

  void find() {
    // Among reads that are prefixes of each other, the longest shows everything.
    versions.prefixes().stream()
        .max((a, b) -> Integer.compare(a.elements().size(), b.elements().size()))
        .ifPresent(this::content);
    versions.strays().forEach(this::content);
    versions.prefixes().forEach(this::intermediate);
    versions.strays().forEach(this::intermediate);
    lostUpdates();
  }

  /**
   * Checks for thin-air reads, aborted reads, dirty updates, and reads of the reader's own later
   * appends.
   */
  private void content(Observation read) {
    String key = Values.plain(read.key());
    Txn aborted = null;
    for (String element : read.elements()) {
      Optional<Writer> writer = writers.of(read.key(), element);
      String what = "%s read %s of %s".formatted(read.reader().told(), Values.plain(element), key);
      if (writer.isEmpty()) {
        add(Anomaly.THIN_AIR, what + ", which nobody appended", read.reader());
        continue;
      }
      Txn by = writer.get().txn();
      if (by.aborted()) {
        add(
            Anomaly.G1A,
            "%s, which %s appended and aborted".formatted(what, by.told()),
            read.reader(),
            by);
        aborted = by;
      } else if (aborted != null) {
        add(
            Anomaly.DIRTY_UPDATE,
            "%s appended %s on top of what %s appended and aborted"
                .formatted(by.told(), Writers.told(read.key(), element), aborted.told()),
            by,
            aborted,
            read.reader());
        aborted = null;
      }
    }
  }

  private void intermediate(Observation read) {
    if (read.elements().isEmpty()) {
      return;
    }
    String element = read.elements().getLast();
    Optional<Writer> writer = writers.of(read.key(), element);
    if (writer.isEmpty()) {
      return;
    }
    Txn by = writer.get().txn();
    if (by == read.reader()) {
      add(
          Anomaly.INTERNAL,
          "%s read its own %s of %s where it cannot be"
              .formatted(by.told(), Values.plain(element), Values.plain(read.key())),
          by);
    } else if (!writer.get().last()) {
      add(
          Anomaly.G1B,
          "%s read %s up to %s, but %s appended more to it"
              .formatted(
                  read.reader().told(), Values.plain(read.key()), Values.plain(element), by.told()),
          read.reader(),
          by);
    }
  }

  /** Whichever of the two came first, the other one did not see it. */
  private void lostUpdates() {
    Map<Integer, Txn> updaters = new LinkedHashMap<>();
    for (Observation read : versions.prefixes()) {
      Txn reader = read.reader();
      if (!reader.appendsTo(read.key())) {
        continue;
      }
      Txn other = updaters.putIfAbsent(read.elements().size(), reader);
      if (other != null && other != reader) {
        add(
            Anomaly.LOST_UPDATE,
            "%s and %s both read %s as %s, and both appended to it"
                .formatted(
                    other.told(),
                    reader.told(),
                    Values.plain(read.key()),
                    Observation.plain(read.elements())),
            reader,
            other);
      }
    }
  }

  private void add(Anomaly anomaly, String story, Txn... txns) {
    findings.add(Finding.plain(anomaly, story, txns));
  }
}
