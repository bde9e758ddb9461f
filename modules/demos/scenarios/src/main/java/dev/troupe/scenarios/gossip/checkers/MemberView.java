package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.form.Fields;
import java.util.Locale;

/**
 * A node's view of one member.
 *
 * @param rumour the number of the member's latest update; 0 if it has made none
 */
record MemberView(
    String member, String status, long incarnation, long version, String release, long rumour) {

  static MemberView of(Fields fields) {
    return new MemberView(
        fields.text("member"),
        fields.text("status").toLowerCase(Locale.ROOT),
        fields.number("incarnation"),
        fields.number("version"),
        fields.text("release"),
        fields.number("rumour"));
  }

  boolean isDown() {
    return status.equals("down");
  }

  /** Returns whether the member claims to be leaving, which only it may do. */
  boolean isLeave() {
    return status.equals("leaving") || status.equals("left");
  }

  boolean isGone() {
    return isDown() || status.equals("left");
  }

  @Override
  public String toString() {
    return "%s %s, incarnation %d, version %d, release %s, rumour %d"
        .formatted(member, status, incarnation, version, release, rumour);
  }
}
