package dev.troupe.core.monitoring;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.live.ClockSetup;
import dev.troupe.core.trace.Trace;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apiguardian.api.API;

/**
 * The trace that turns a node's events into log lines and metrics. Troupe's extensions and journals
 * use it by default. With the actor protocols, pass it to {@code LiveNode.of}. Thread-safe.
 *
 * <p>It logs through SLF4J, to the logger {@code dev.troupe.event.NAME}, and limits the rate of
 * each event. {@link TroupeMetrics} publishes the metrics.
 */
@API(status = API.Status.STABLE)
public final class Monitoring implements Extension, Trace {

  private static final PerSystem<Monitoring> INSTANCE = new PerSystem<>(Monitoring::new);

  private final EventLog log;
  private final Meters meters;
  private volatile Spans spans = Spans.NONE;
  private volatile boolean isLogClosed;

  private Monitoring(ActorSystem<?> system) {
    this.log = new EventLog(ClockSetup.clock(system), LogSetup.sink(system));
    this.meters = new Meters(log::write);
  }

  /** Returns the actor system's instance. */
  public static Monitoring get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  @Override
  public void emit(String what, Object... details) {
    emitFailure(null, what, details);
  }

  /** Like {@link #emit}, and logs the failure's stack trace with the line. */
  @API(status = API.Status.INTERNAL)
  public void emitFailure(Throwable failure, String what, Object... details) {
    measure("event", "what", what);
    measure(what, details);
    if (!isLogClosed) {
      log.write(what, new Details(details), failure);
    }
  }

  /**
   * Logs no further events, once this node has left the cluster as planned. Its Raft members run
   * until the actor system ends, and would report their lost connections as an outage.
   */
  @API(status = API.Status.INTERNAL)
  public void closeLog() {
    isLogClosed = true;
  }

  @Override
  public void measure(String what, Object... details) {
    meters.update(what, new Details(details));
  }

  /** Returns the tracing that {@link TroupeTracing} has installed, or one that does nothing. */
  @API(status = API.Status.INTERNAL)
  public Spans spans() {
    return spans;
  }

  void use(Spans installed) {
    spans = installed;
  }

  /** Returns the current values, for an exporter. */
  @API(status = API.Status.INTERNAL)
  public Meters meters() {
    return meters;
  }
}
