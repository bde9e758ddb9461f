package dev.troupe.log.segment;

import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageLock;
import dev.troupe.log.wal.BatchHeader.Kind;
import dev.troupe.log.wal.BatchScanner;
import dev.troupe.log.wal.BatchScanner.Damaged;
import dev.troupe.log.wal.BatchScanner.Run;
import dev.troupe.log.wal.CorruptLogException;
import dev.troupe.log.wal.FileWindow;
import dev.troupe.log.wal.RecordVisitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Reads a closed log completely and reports all damage. Changes nothing. */
public final class LogVerifier {

  /**
   * The result of a verification.
   *
   * @param segments the number of files
   * @param records the number of intact records
   * @param damages all damage, in log order
   */
  public record Report(int segments, long records, List<Damage> damages) {
    public Report {
      damages = List.copyOf(damages);
    }
  }

  private final Storage storage;
  private final RecordVisitor visitor;
  private final List<Damage> damages = new ArrayList<>();
  private long records;

  private LogVerifier(Storage storage, RecordVisitor visitor) {
    this.storage = storage;
    this.visitor = visitor;
  }

  /**
   * Verifies the log in this folder.
   *
   * @throws dev.troupe.log.storage.StorageLockedException if the log is open
   */
  public static Report verify(Storage storage) throws IOException {
    return verify(storage, (offset, payload) -> {});
  }

  /**
   * Verifies the log and visits every intact record in order, including those of damaged batches.
   *
   * @throws dev.troupe.log.storage.StorageLockedException if the log is open
   */
  public static Report verify(Storage storage, RecordVisitor visitor) throws IOException {
    try (StorageLock lock = storage.lock()) {
      List<Long> bases = SegmentFormat.bases(storage);
      LogVerifier verifier = new LogVerifier(storage, visitor);
      for (int i = 0; i < bases.size(); i++) {
        verifier.verifySegment(bases.get(i), i == bases.size() - 1);
      }
      return new Report(bases.size(), verifier.records, verifier.damages);
    }
  }

  private void verifySegment(long base, boolean last) throws IOException {
    String name = SegmentFormat.fileName(base);
    long size = storage.size(name);
    try (FileWindow file = SegmentFormat.open(storage, base, size)) {
      try {
        SegmentFormat.checkHeader(storage, file, base, size);
      } catch (CorruptLogException damaged) {
        boolean crashedWhileCreated = last && size <= SegmentFormat.HEADER_BYTES;
        damages.add(
            new Damage(name, damaged.position(), "the header is damaged", crashedWhileCreated));
      }
      verifyBatches(new BatchScanner(file, base, size), name, base, last);
    }
  }

  private void verifyBatches(BatchScanner scanner, String name, long base, boolean last)
      throws IOException {
    Run intact = scanner.scan(SegmentFormat.HEADER_BYTES, this::show);
    while (intact.damage().orElse(null) instanceof Damaged(long at, String reason)) {
      boolean torn = last && scanner.highestMarkAfter(intact.end()) <= base + intact.end();
      damages.add(new Damage(name, at, reason, torn));
      OptionalLong next = scanner.nextHeader(intact.end() + 1);
      if (!torn) {
        visitAfter(scanner, at, next.orElse(Long.MAX_VALUE));
      }
      if (next.isEmpty()) {
        return;
      }
      intact = scanner.scan(next.getAsLong(), this::show);
    }
    if (!last && intact.last() != Kind.SEAL) {
      damages.add(new Damage(name, intact.end(), SegmentFormat.UNSEALED, false));
    }
  }

  /** Visits the intact records that follow the damage within a batch. */
  private void visitAfter(BatchScanner scanner, long damaged, long end) throws IOException {
    OptionalLong record = scanner.nextRecord(damaged);
    while (record.isPresent() && record.getAsLong() < end) {
      record = scanner.nextRecord(scanner.visitRecords(record.getAsLong(), this::show));
    }
  }

  private void show(long offset, ByteBuffer payload) throws IOException {
    records++;
    visitor.record(offset, payload);
  }
}
