package dev.troupe.core.trace;

/** The port to which a node's actors report structured events. The node decides where they go. */
@FunctionalInterface
public interface Trace {

  /** Reports an event. {@code details} alternates names and values: {@code "generation", 3}. */
  void emit(String what, Object... details);

  /** Returns a trace that discards all events. */
  static Trace none() {
    return (what, details) -> {};
  }
}
