package dev.troupe.harness.recording;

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
    long startNanos, long endNanos, Kind kind, String from, String to, String text) {

  /** The kind of fault, with its label in charts. */
  public enum Kind {
    PAUSE("paused"),
    CRASH("crashed"),
    POWER_CUT("power cut"),
    LEAVE("asked to leave"),
    DISK("bad disk"),
    JUMP("clock jumped"),
    DRIFT("clocks drift"),
    BIT_ROT("bit rot"),
    BACKUP("disk backed up"),
    EMPTY_DISK("empty disk"),
    OLD_DISK("old disk"),
    RECONFIGURE("new settings"),
    OUTAGE("outage"),
    USER_CODE("application fails"),
    IDLE("clients idle"),
    CUT("cut"),
    DROP("dropping"),
    REFUSE("refusing"),
    SLOW("slow"),
    RESET("reset");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }

    /** Returns whether it affects a link rather than a node. */
    public boolean link() {
      return switch (this) {
        case PAUSE, CRASH, POWER_CUT, LEAVE, DISK, JUMP, DRIFT -> false;
        case BIT_ROT, BACKUP, EMPTY_DISK, OLD_DISK, RECONFIGURE, OUTAGE, USER_CODE, IDLE -> false;
        case CUT, DROP, REFUSE, SLOW, RESET -> true;
      };
    }
  }

  public AppliedFault {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(from, "from");
    if (endNanos < startNanos) {
      throw new IllegalArgumentException(
          "fault '%s' ends at %d, before it starts at %d".formatted(text, endNanos, startNanos));
    }
    if (kind.link() == to.isEmpty()) {
      throw new IllegalArgumentException(
          "fault '%s' of kind %s: only a link has a receiver, but it is '%s'"
              .formatted(text, kind, to));
    }
  }
}
