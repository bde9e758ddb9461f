package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.CallerFrame;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.stream.AbruptStageTerminationException;
import org.apache.pekko.stream.AbruptTerminationException;
import org.apache.pekko.stream.SubscriptionWithCancelException;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.impl.fusing.GraphInterpreter;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.Function1;

/**
 * Follows the streams that the application runs itself, since Pekko does not even log their
 * failures. A stream is known by the line that runs it. If no stream of a line ever completes, it
 * is meant to run as long as its node, and must be started again after a failure. {@code
 * StreamSites} calls the static methods.
 */
@API(status = API.Status.INTERNAL)
public final class ApplicationStreams {
  private static final String STREAMS = "org.apache.pekko.stream.";

  private record Origin(Incarnation node, String line) {}

  private final HandledFailures failures;
  private final IdentityHashMap<GraphStageLogic, Origin> sinks = new IdentityHashMap<>();
  private final Map<Origin, String> stopped = new LinkedHashMap<>();
  private final Set<String> finiteLines = new TreeSet<>();
  private boolean isFollowing;

  ApplicationStreams(HandledFailures failures) {
    this.failures = failures;
  }

  /** Begins to follow new streams, which costs a stack trace for each. */
  public void follow() {
    isFollowing = true;
  }

  private static Optional<ApplicationStreams> ofThisRun() {
    return Optional.ofNullable(Incarnation.running())
        .map(it -> it.node().sharedState().streams())
        .filter(it -> it.isFollowing);
  }

  /** Called for each stage of a stream, in the thread that runs it. */
  public static void created(GraphStageLogic stage) {
    if (stage.outCount() == 0) {
      ofThisRun().ifPresent(it -> callingLine().ifPresent(line -> it.started(stage, line)));
    }
  }

  /** Returns nothing if a library runs the stream, or another stream does. */
  private static Optional<String> callingLine() {
    return CallerFrame.ofStep(new Throwable().getStackTrace())
        .dropWhile(it -> !it.getMethodName().equals("materialize"))
        .filter(it -> !it.getClassName().startsWith("scala."))
        .dropWhile(it -> it.getClassName().startsWith(STREAMS))
        .findFirst()
        .filter(it -> !it.getClassName().startsWith("dev.troupe."))
        .flatMap(it -> CallerFrame.find(new StackTraceElement[] {it}));
  }

  private void started(GraphStageLogic sink, String line) {
    var origin = new Origin(Incarnation.running(), line);
    sinks.put(sink, origin);
    stopped.remove(origin);
  }

  /** Called when either side closes a connection between two stages. */
  public static void closed(GraphInterpreter.Connection connection, @Nullable Throwable cause) {
    ofThisRun().ifPresent(it -> it.ended(connection.inOwner(), cause));
  }

  private void ended(GraphStageLogic stage, @Nullable Throwable cause) {
    Origin origin = sinks.remove(stage);
    if (origin == null
        || isAbort(cause)
        || CoordinatedShutdown.get(origin.node().system()).getShutdownReason().isPresent()) {
      return;
    }
    if (cause == null || cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
      finiteLines.add(origin.line());
      return;
    }
    long known = failures.count();
    failures.add(
        "the stream of %s failed on %s".formatted(origin.line(), origin.node().name()), cause);
    failures.latestAfter(known).ifPresent(it -> stopped.put(origin, it));
  }

  /** Returns whether the stream's actor has stopped, or the application has ended it. */
  private static boolean isAbort(@Nullable Throwable cause) {
    return cause instanceof AbruptTerminationException
        || cause instanceof AbruptStageTerminationException
        || cause instanceof CancellationException;
  }

  /** Describes the endless streams that have failed on running nodes, and were not run again. */
  public List<String> stopped() {
    stopped.keySet().removeIf(it -> !it.node().alive() || finiteLines.contains(it.line()));
    return stopped.values().stream().map(it -> it + ", and was not started again").toList();
  }

  /** Wraps a stream's supervision decider, so that it reports the elements that it drops. */
  public static Function1<Throwable, Supervision.Directive> reporting(
      Function1<Throwable, Supervision.Directive> decider) {
    if (decider.equals(Supervision.stoppingDecider())) {
      return decider;
    }
    return failure -> {
      Supervision.Directive directive = decider.apply(failure);
      if (!directive.equals(Supervision.stop())) {
        HandledFailures.handled(failure, "a stream dropped an element");
      }
      return directive;
    };
  }
}
