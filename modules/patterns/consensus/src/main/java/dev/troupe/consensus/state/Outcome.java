package dev.troupe.consensus.state;

/** The outcome of a request to a group. */
public sealed interface Outcome<R> {

  /** The change was applied, or the query was answered. */
  record Answered<R>(R reply) implements Outcome<R> {}

  /** The group rejected the request, and nothing was changed. */
  record Refused<R>(String why) implements Outcome<R> {

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }

  /** The request was not applied, because the group was unavailable or overloaded. Retry it. */
  record NotDone<R>(String why) implements Outcome<R> {

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }

  /** The change may have been applied, or may be applied later. */
  record Unknown<R>(String why) implements Outcome<R> {

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }
}
