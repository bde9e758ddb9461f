package dev.troupe.workload;

import dev.troupe.core.extension.Troupe;
import dev.troupe.core.live.ExitCodes;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.FaultEvent;
import dev.troupe.simulation.fault.DiskChange;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apiguardian.api.API;

/**
 * Finds the nodes that stop although no fault explains it. Their supervisor restarts them, so the
 * audit would not notice. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class NodeExits {
  /** The trace event of a shutdown that no signal has requested. */
  public static final String SHUTDOWN = "shutdown-began";

  private static final String IS_FORCED = "forced";

  /** The nodes whose next exit is explained, or has been reported already. */
  private final Set<String> stopping = new TreeSet<>();

  /** The nodes that have not joined since their settings changed, and may reject those. */
  private final Set<String> reconfigured = new TreeSet<>();

  /** A node may find the damage to its disk at any later time. */
  private final Set<String> damaged = new TreeSet<>();

  /** A busy machine may down a node while all JVMs start. */
  private boolean mayBeDowned = true;

  /** Makes a node report why its actor system shuts down, which its exit code does not say. */
  public static void report(ActorSystem<?> system) {
    var shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "troupe-report-shutdown",
        () -> {
          shutdown
              .getShutdownReason()
              .filter(it -> !it.equals(CoordinatedShutdown.jvmExitReason()))
              .ifPresent(it -> report(system, it));
          return CompletableFuture.completedFuture(Done.done());
        });
  }

  private static void report(ActorSystem<?> system, CoordinatedShutdown.Reason reason) {
    MemberStatus status = Cluster.get(system).selfMember().status();
    boolean isForced =
        ExitCodes.isFailure(system, reason)
            || status.equals(MemberStatus.down())
            || status.equals(MemberStatus.removed());
    String name = reason.getClass().getName().replaceAll("\\$$", "").replaceAll(".*\\.", "");
    Troupe.get(system).node().trace().emit(SHUTDOWN, "reason", name, IS_FORCED, isForced);
  }

  /** Describes the event if it says that the application has ended its own actor system. */
  static Optional<String> ownShutdown(TraceEvent event) {
    return event.what().equals(SHUTDOWN) && !isSet(event, IS_FORCED)
        ? Optional.of(
            "%s ended its actor system (%s). Look for a call of terminate(), or a guardian that stops"
                .formatted(event.node(), event.text("reason")))
        : Optional.empty();
  }

  /** Notes that the cluster has formed, so that from now on only a fault explains a downing. */
  public void begin() {
    mayBeDowned = false;
  }

  /** Takes the next event of a script's run, and describes it if it is an unexplained stop. */
  public Optional<String> observe(TraceEvent event) {
    String node = event.node();
    mayBeDowned |= FaultEvent.isFault(event);
    switch (event.what()) {
      case "asked-to-leave" -> stopping.add(node);
      case "crashed" -> stopping.remove(node);
      case "reconfigured" -> reconfigured.add(node);
      case "member-up" -> reconfigured.remove(node);
      case "disk", "disk-changed" -> {
        if (isDamage(event)) {
          damaged.add(node);
        }
      }
      case SHUTDOWN -> {
        return stopping.add(node) ? ownShutdown(event).or(() -> forced(event)) : Optional.empty();
      }
      case "node-exited", "node-restarted" -> {
        return stopping.remove(node) ? Optional.empty() : exit(event);
      }
      default -> {}
    }
    return Optional.empty();
  }

  private Optional<String> forced(TraceEvent event) {
    return mayBeDowned
        ? Optional.empty()
        : Optional.of(
            "%s shut down without any fault (%s)".formatted(event.node(), event.text("reason")));
  }

  private Optional<String> exit(TraceEvent event) {
    if (event.what().equals("node-restarted")) { // the exit code of a downed JVM
      return forced(event);
    }
    String how =
        event.details().containsKey("code")
            ? "with code %d; see its output.log".formatted(event.number("code"))
            : "because " + event.text("cause");
    return damaged.contains(event.node()) || reconfigured.contains(event.node())
        ? Optional.empty()
        : Optional.of("%s exited %s. No fault explains that".formatted(event.node(), how));
  }

  private static boolean isDamage(TraceEvent event) {
    return event.what().equals("disk")
        ? isSet(event, "full") || isSet(event, "failing")
        : !event.text("change").equals(DiskChange.BACKUP.key());
  }

  private static boolean isSet(TraceEvent event, String detail) {
    return Boolean.TRUE.equals(event.details().get(detail));
  }
}
