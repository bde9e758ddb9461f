package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.CallerFrame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.stream.AbruptStageTerminationException;
import org.apache.pekko.stream.AbruptTerminationException;
import org.apache.pekko.stream.SubscriptionWithCancelException.NonFailureCancellation;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.impl.fusing.GraphInterpreter;
import org.apache.pekko.stream.impl.fusing.GraphInterpreter$;
import org.apache.pekko.stream.impl.fusing.SubSink;
import org.apache.pekko.stream.scaladsl.RestartWithBackoffLogic;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.Function1;

/**
 * Follows the streams that the application runs itself or as projections, since Pekko does not even
 * log their failures. Streams with the same operators from the same line count as runs of one
 * stream. If no such run ever completes by itself, the stream is meant to run indefinitely, and
 * must be started again after a failure. A substream is part of the run that has created it. {@code
 * StreamSites} calls the static methods.
 */
@API(status = API.Status.INTERNAL)
public final class ApplicationStreams {

  private static final class Run {
    private final Incarnation node;
    private final String line;
    private final List<Class<?>> operators = new ArrayList<>();
    private int openSinks;
    private int incompleteSources;
    private boolean isAborted;
    private String failure = "";

    Run(Incarnation node, String line) {
      this.node = node;
      this.line = line;
    }

    Kind kind() {
      return new Kind(line, operators);
    }

    /** A restart may add operators, such as a delay. */
    boolean restarts(Run earlier) {
      return node.equals(earlier.node)
          && line.equals(earlier.line)
          && operators.containsAll(earlier.operators);
    }
  }

  private record Kind(String line, List<Class<?>> operators) {}

  /** A call of the materializer. It has no run if a library has made it. */
  private record Start(Optional<Run> run, boolean isSubstream) {}

  private final HandledFailures failures;
  private final Deque<Start> starts = new ArrayDeque<>();
  private final Map<GraphStageLogic, Run> stages = new WeakHashMap<>(); // never iterated
  private final Set<Run> failed = new LinkedHashSet<>();
  private final Set<Kind> finite = new LinkedHashSet<>();
  private final Set<String> excusedLines = new TreeSet<>();
  private @Nullable GraphStageLogic lastStarted;
  private boolean isFollowing;

  ApplicationStreams(HandledFailures failures) {
    this.failures = failures;
  }

  /** Begins to follow new streams, which costs a stack trace for each. */
  public void follow() {
    isFollowing = true;
  }

  /** Describes the endless streams that have failed on running nodes, and were not run again. */
  public List<String> stopped() {
    failed.stream()
        .filter(it -> finite.contains(it.kind()))
        .forEach(it -> excusedLines.add(it.line));
    failed.removeIf(it -> !it.node.alive() || finite.contains(it.kind()));
    return failed.stream()
        .map(
            it ->
                it.failure
                    + ", and was not started again in the same place (if that is intended, add allowFailure)")
        .toList();
  }

  /** Returns the lines of streams that have failed, and need no restart because they are finite. */
  public List<String> excusedLines() {
    return List.copyOf(excusedLines);
  }

  private static Optional<ApplicationStreams> current() {
    return Optional.ofNullable(Incarnation.running())
        .map(it -> it.node().sharedState().streams())
        .filter(it -> it.isFollowing);
  }

  /** Called before a stage's {@code preStart}, in which its interpreter has no active stage. */
  public static void starting(GraphStageLogic stage) {
    current().ifPresent(it -> it.lastStarted = stage);
  }

  public static void materializing() {
    current().ifPresent(it -> it.starts.push(it.start()));
  }

  private Start start() {
    StackTraceElement[] stack = new Throwable().getStackTrace();
    boolean isInPreStart =
        CallerFrame.ofStep(stack)
            .anyMatch(
                it ->
                    it.getClassName().equals(GraphInterpreter.class.getName())
                        && it.getMethodName().equals("init"));
    Optional<StackTraceElement> caller =
        CallerFrame.ofStep(stack)
            .dropWhile(it -> !it.getMethodName().equals("materialize"))
            .filter(it -> !it.getClassName().startsWith("scala."))
            .dropWhile(it -> it.getClassName().startsWith("org.apache.pekko.stream."))
            .findFirst()
            .filter(it -> !it.getClassName().startsWith("dev.troupe."));
    if (caller.filter(it -> it.getClassName().startsWith("org.apache.pekko.actor.")).isPresent()) {
      GraphInterpreter interpreter = GraphInterpreter$.MODULE$.currentInterpreterOrNull();
      GraphStageLogic creator =
          isInPreStart ? lastStarted : interpreter == null ? null : interpreter.activeStage();
      var parent = Optional.ofNullable(creator).map(stages::get);
      if (creator instanceof RestartWithBackoffLogic<?>) {
        parent.ifPresent(failed::remove);
      }
      return new Start(parent, true);
    }
    Optional<String> line = caller.flatMap(ApplicationStreams::line);
    return new Start(line.map(it -> new Run(Incarnation.running(), it)), false);
  }

  private static Optional<String> line(StackTraceElement caller) {
    return caller.getClassName().startsWith("org.apache.pekko.projection.")
        ? Optional.of("a projection")
        : CallerFrame.find(new StackTraceElement[] {caller});
  }

  public static void created(GraphStageLogic stage) {
    current()
        .filter(it -> !it.starts.isEmpty())
        .ifPresent(it -> it.add(stage, it.starts.getFirst()));
  }

  private void add(GraphStageLogic stage, Start start) {
    if (start.run().isPresent()) {
      Run run = start.run().get();
      stages.put(stage, run);
      run.openSinks += stage.outCount() == 0 ? 1 : 0;
      run.incompleteSources += stage.inCount() == 0 ? 1 : 0;
      if (!start.isSubstream()) {
        run.operators.add(stage.getClass());
      }
    }
  }

  public static void materialized() {
    current().ifPresent(ApplicationStreams::started);
  }

  private void started() {
    Optional.ofNullable(starts.poll())
        .filter(it -> !it.isSubstream())
        .flatMap(Start::run)
        .flatMap(run -> failed.stream().filter(run::restarts).findFirst())
        .ifPresent(this::abort);
  }

  /** Called when a kill switch ends a stream. */
  public static void switchedOff(GraphStageLogic killSwitch) {
    current().ifPresent(it -> Optional.ofNullable(it.stages.get(killSwitch)).ifPresent(it::abort));
  }

  private void abort(Run run) {
    run.isAborted = true;
    failed.remove(run);
  }

  /**
   * Called when either side closes a connection between two stages.
   *
   * @param cause null if the upstream stage has completed
   */
  public static void closed(GraphInterpreter.Connection connection, @Nullable Throwable cause) {
    current().ifPresent(it -> it.close(connection.outOwner(), connection.inOwner(), cause));
  }

  private void close(GraphStageLogic from, GraphStageLogic to, @Nullable Throwable cause) {
    Run ofSource = cause == null && from.inCount() == 0 ? stages.remove(from) : null;
    if (ofSource != null) {
      ofSource.incompleteSources--;
    }
    Run run = to.outCount() == 0 ? stages.remove(to) : null;
    if (run == null || run.isAborted) {
      return;
    }
    run.openSinks--;
    if (isAbort(cause)
        || CoordinatedShutdown.get(run.node.system()).getShutdownReason().isPresent()) {
      abort(run);
    } else if (cause == null || cause instanceof NonFailureCancellation) {
      if (run.openSinks == 0 && run.failure.isEmpty()) {
        finite.add(run.kind());
      }
    } else if (!SubSink.class.equals(
        to.getClass().getEnclosingClass())) { // else its parent decides
      fail(run, cause);
    }
  }

  private void fail(Run run, Throwable cause) {
    long known = failures.count();
    failures.add("the stream of %s failed on %s".formatted(run.line, run.node.name()), cause);
    run.failure = failures.latestAfter(known).orElse("");
    if (run.failure.isEmpty()) {
      abort(run); // The test expects this failure.
    } else if (run.incompleteSources == 0) {
      excusedLines.add(run.line);
    } else {
      failed.add(run);
    }
  }

  /** Returns whether the stream's actor has stopped, or the application has ended it. */
  private static boolean isAbort(@Nullable Throwable cause) {
    return cause instanceof AbruptTerminationException
        || cause instanceof AbruptStageTerminationException
        || cause instanceof CancellationException;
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
