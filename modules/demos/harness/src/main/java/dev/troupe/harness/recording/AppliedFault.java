package dev.troupe.harness.recording;

import dev.troupe.harness.script.FaultKeyword;
import java.util.Objects;

/**
 * A fault as it was applied to one node or one directed link.
 *
 * @param startNanos on the history's clock
 * @param endNanos when it was healed, on the history's clock; {@link Long#MAX_VALUE} if it never
 *     was
 * @param from the node, or the link's sender
 * @param to the link's receiver; {@code ""} for a node
 * @param text a description: {@code pause leader for 5s when batch-half-sent}
 */
public record AppliedFault(
    long startNanos, long endNanos, FaultKeyword kind, String from, String to, String text) {

  public AppliedFault {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(from, "from");
    if (endNanos < startNanos) {
      throw new IllegalArgumentException(
          "fault '%s' ends at %d, before it starts at %d".formatted(text, endNanos, startNanos));
    }
    if (kind.isOfLink() == to.isEmpty()) {
      throw new IllegalArgumentException(
          "fault '%s' of kind %s: only a link has a receiver, but it is '%s'"
              .formatted(text, kind, to));
    }
  }
}
