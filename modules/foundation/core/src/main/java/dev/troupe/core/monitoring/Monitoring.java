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
 *
 * <p><b>Rate limit.</b> Per minute, it logs 5 lines for each event and subject, such as a group,
 * and 100 for each event. The event's next line says how many were suppressed, and the metrics
 * count them all. A full or failed disk, a damaged replica, a failed snapshot, a voter that lost
 * its disk, and an outbox that cannot read its journal are always logged. A value from a user is
 * cut to 300 characters, and its line breaks and control characters are escaped, also in a stack
 * trace.
 *
 * <p><b>When a group's events are logged.</b> A voter reports a lost quorum after twice {@code
 * max-election-timeout} without a leader. A leader reports a follower after 5 s, or after 2 minutes
 * if the follower's node has shut down gracefully. Every member logs {@code job-dead-lettered}, and
 * does so again when it replays that entry, even if the job was repaired long ago. The gauges show
 * which dead letters are still open.
 *
 * <p>With {@code troupe.conf}, Pekko logs only the application's dead letters. Troupe repeats its
 * own messages, and logs their loss at DEBUG. In a simulation, nothing goes to SLF4J: {@code
 * Simulation.log()} returns the lines of all nodes.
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
