package dev.troupe.replication.hints;

import dev.troupe.core.Wire;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The snapshot of one target's pages, marks and counters. */
@API(status = API.Status.INTERNAL)
public record TargetSnapshot(
    List<Page> pages, Marks marks, long stored, long replayed, long expired) implements Wire {

  /**
   * A page of hints.
   *
   * @param slot its number, which is part of its persistence id
   * @param seal present once it takes no more hints
   */
  public record Page(int slot, Optional<Seal> seal) {}

  /**
   * The size of a sealed page.
   *
   * @param newest the time of its newest hint
   */
  public record Seal(int hints, long bytes, Instant newest) {}
}
