package dev.troupe.simulation.explain;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** One thing that happened in a recorded run. The outcome of a message or write is added later. */
@API(status = API.Status.INTERNAL)
public final class Entry {

  static final long LATE_NANOS = 1_000_000_000;

  /** What an entry records. */
  public enum Kind {
    /** A fault of a node or link begins or ends. */
    FAULT,
    /** Membership changes, or a shard or singleton moves. */
    CLUSTER,
    /** An actor starts or recovers. */
    START,
    MESSAGE,
    /** An actor persists an event or a state. */
    WRITE,
    /** An event of {@code NodeContext.trace()}, or the write of a durable state. */
    REPORT
  }

  /**
   * The place of an entry in its run.
   *
   * @param index orders the entries
   */
  record Position(long index, long nanos, long step, String node) {}

  final Position at;
  final Kind kind;
  final Actor actor; // null if no actor of the application acted
  final Entry cause; // null if there is none
  private final Description what;
  private Actor receiver;
  private long completedAt = -1;
  private String failure;
  private boolean isAbandoned;

  Entry(Position at, Kind kind, Actor actor, Entry cause, Description what) {
    this.at = at;
    this.kind = kind;
    this.actor = actor;
    this.cause = cause;
    this.what = what;
  }

  /** Sets the recipient of a message, as far as it is known by now. */
  public void addressedTo(Actor recipient) {
    receiver = recipient;
  }

  /** Records that a message was handled, or a write confirmed. */
  public void completed(long nanos) {
    completedAt = nanos;
  }

  /** Records that the journal reported a write as failed. */
  public void failed(Throwable reason) {
    failure = Description.of(reason).text();
  }

  private boolean isCompleted() {
    return completedAt >= 0;
  }

  /** Gives up on a write of this node, or a message to it, since its process has ended. */
  void abandonIfOn(String node) {
    isAbandoned |= node.equals(receiver == null ? at.node() : receiver.node());
  }

  /** Returns who handled the request that led to this entry, if the given actor sent it. */
  public Optional<Actor> askedBy(Actor asking) {
    if (kind == Kind.MESSAGE) {
      return Optional.ofNullable(asking.equals(actor) && isCompleted() ? receiver : null);
    }
    return cause == null ? Optional.empty() : cause.askedBy(asking);
  }

  public boolean isMessageTo(Actor recipient) {
    return recipient.equals(receiver);
  }

  /** Returns how many values this entry has in common with a description. */
  public long valuesSharedWith(Description other) {
    return values().stream().filter(other.values()::contains).count();
  }

  Actor receiver() {
    return receiver;
  }

  Set<String> values() {
    return what.values();
  }

  /** Returns the identities of the actors that take part. */
  Stream<String> actors() {
    return Stream.of(actor, receiver).filter(it -> it != null).map(Actor::identity);
  }

  /** Returns whether this is a message or write that failed, or was overdue when the run ended. */
  boolean isLost(long end) {
    return failure != null || isOpen() && (isAbandoned || end - at.nanos() >= LATE_NANOS);
  }

  private boolean isOpen() {
    return (kind == Kind.MESSAGE || kind == Kind.WRITE) && !isCompleted();
  }

  /** Returns what happened, as known at the end of the run. */
  String text(long end) {
    String subject = actor == null ? at.node() : actor.toString();
    return switch (kind) {
      case FAULT, CLUSTER -> what.text();
      case START, REPORT -> subject + " " + what.text();
      case WRITE -> subject + " persists " + what.text() + outcome("confirmed", end);
      case MESSAGE ->
          (actor == null
                  ? receiver + " receives " + what.text()
                  : subject + " sends " + what.text() + " to " + receiver)
              + outcome("handled", end);
    };
  }

  private String outcome(String completed, long end) {
    if (failure != null) {
      return " [FAILED: " + failure + "]";
    }
    if (isOpen()) {
      return isLost(end) ? " [NEVER " + completed + "]" : " [not " + completed + " yet]";
    }
    long delay = completedAt - at.nanos();
    return delay < LATE_NANOS
        ? ""
        : String.format(Locale.ROOT, " [%s %.1f s LATER]", completed, delay / 1e9);
  }

  /** Returns the time in seconds. */
  String time() {
    return String.format(Locale.ROOT, "%.4f", at.nanos() / 1e9);
  }
}
