package dev.troupe.core.trace;

import org.apiguardian.api.API;

/** The port to which a node's actors report structured events. The node decides where they go. */
@FunctionalInterface
public interface Trace {

  /** Reports an event. {@code details} alternates names and values: {@code "generation", 3}. */
  void emit(String what, Object... details);

  /**
   * Reports a measurement, such as a request's duration or a queue's length. These are frequent and
   * feed only metrics, so a trace ignores them by default.
   */
  @API(status = API.Status.STABLE)
  default void measure(String what, Object... details) {}

  /** Returns a trace that reports to this one, and then to the other. */
  @API(status = API.Status.STABLE)
  default Trace andThen(Trace other) {
    return new Trace() {
      @Override
      public void emit(String what, Object... details) {
        Trace.this.emit(what, details);
        other.emit(what, details);
      }

      @Override
      public void measure(String what, Object... details) {
        Trace.this.measure(what, details);
        other.measure(what, details);
      }
    };
  }

  /** Returns a trace that discards all events. {@code Monitoring} logs and counts them instead. */
  static Trace none() {
    return (what, details) -> {};
  }
}
