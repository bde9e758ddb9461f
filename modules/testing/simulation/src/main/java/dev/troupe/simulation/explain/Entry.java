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
  Entry cause; // null if there is none
  private Description what;
  private Actor receiver;
  private long completedAt = -1;
  private String failure;
  private String remark;
  private Entry request;
  private Entry reply;
  private boolean isAbandoned;
  private boolean hasTimedOut;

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

  /** Records that the sender of a request has stopped waiting for the reply. */
  public void timedOut() {
    hasTimedOut = true;
  }

  /** Adds a finding that makes this entry a suspect. The first one stays. */
  public void remark(String finding) {
    remark = remark == null ? finding : remark;
  }

  boolean isSuspect() {
    return remark != null;
  }

  /** Returns whether this write was made for a request whose sender got no reply. */
  boolean isUnknownToItsRequester() {
    return kind == Kind.WRITE && cause != null && cause.hasTimedOut;
  }

  /** Links this request to its reply, which can then be found by the request's values. */
  public void answeredBy(Entry answer) {
    reply = answer;
    answer.request = this;
    if (answer.cause == null || answer.cause.message().orElse(null) != this) {
      answer.cause = this; // it waited in a stash
    }
    answer.receiver = actor == null ? answer.receiver : actor;
    values().forEach(value -> answer.what = answer.what.withValue(value));
  }

  /** Returns the reply to this request, or {@code null}. */
  public Entry reply() {
    return reply;
  }

  /** Returns whether this is a message that had been handled at the given time. */
  boolean wasHandledBy(long nanos) {
    return kind == Kind.MESSAGE && isCompleted() && completedAt <= nanos;
  }

  long completedAt() {
    return completedAt;
  }

  boolean isCompleted() {
    return completedAt >= 0;
  }

  /** Gives up on a write of this node, or a message to it, since its process has ended. */
  void abandonIfOn(String node) {
    isAbandoned |= node.equals(receiver == null ? at.node() : receiver.node());
  }

  /** Returns this entry if it is a message, or else the latest message that led to it. */
  public Optional<Entry> message() {
    if (kind == Kind.MESSAGE) {
      return Optional.of(this);
    }
    return cause == null ? Optional.empty() : cause.message();
  }

  /** Returns whether this actor sent the message, and the message has been handled. */
  public boolean isHandledRequestOf(Actor asking) {
    return asking.equals(actor) && isCompleted();
  }

  public boolean isMessageTo(Actor recipient) {
    return recipient.equals(receiver);
  }

  /** Returns how many values this entry has in common with a description. */
  public long valuesSharedWith(Description other) {
    return values().stream().filter(other.values()::contains).count();
  }

  public Actor receiver() {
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
    return action(end) + (remark == null ? "" : " [" + remark + "]");
  }

  private String action(long end) {
    String subject = actor == null ? at.node() : actor.toString();
    return switch (kind) {
      case FAULT, CLUSTER -> what.text();
      case START, REPORT -> subject + " " + what.text();
      case WRITE -> subject + " persists " + what.text() + outcome("confirmed", end);
      case MESSAGE ->
          (actor == null
                  ? receiver + " receives " + what.text()
                  : subject + " sends " + what.text() + " to " + receiver)
              + (request == null ? "" : " in reply to step " + request.at.step())
              + outcome("handled", end)
              + (hasTimedOut ? " [the ask TIMES OUT]" : "")
              + (isLateReply() ? " [TOO LATE for the ask]" : "");
    };
  }

  private boolean isLateReply() {
    return request == null
        && isCompleted()
        && Actor.ASK.equals(receiver.name())
        && cause != null
        && cause.message().filter(asked -> asked.hasTimedOut).isPresent();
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

  /** Returns a key that is equal for a message and its retries. */
  String retryKey() {
    return kind == Kind.MESSAGE && actor != null
        ? what.text() + values() + actors().toList()
        : "#" + at.index();
  }

  /** Returns the time in seconds. */
  String time() {
    return String.format(Locale.ROOT, "%.4f", at.nanos() / 1e9);
  }
}
