package dev.troupe.clusterjournal.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.replica.NodeInfo;
import dev.troupe.clusterjournal.replica.NodeInfo.Task;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.stream.AbruptStreamTerminationException;
import org.apiguardian.api.API;

/**
 * Runs a task on one of the nodes that offer it: the one with the fewest failures, and then the
 * first by name. It is not a lock. Nodes that cannot reach each other may both run the task, so
 * that must be harmless. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class SingleRunner {

  private static final Duration MIN_BACKOFF = Duration.ofSeconds(2);
  private static final int MAX_DOUBLINGS = 4;

  private final NodeContext node;
  private final Function<NodeInfo, Optional<Task>> offer;
  private final Consumer<String> onFailure;
  private Task state = Task.IDLE;
  private long failedAt;

  /**
   * @param offer returns a node's state of this task, if that node can run it
   */
  public SingleRunner(
      NodeContext node, Function<NodeInfo, Optional<Task>> offer, Consumer<String> onFailure) {
    this.node = node;
    this.offer = offer;
    this.onFailure = onFailure;
  }

  public synchronized Task state() {
    return state;
  }

  /** Forgets the failures of a task that never ends, except for this one, which it has survived. */
  public synchronized void succeeded(Optional<String> except) {
    state = new Task(state.running(), 0, except);
  }

  /** Runs the task if it is this node's turn. The result does not fail. */
  public CompletionStage<Done> run(Survey survey, Supplier<CompletionStage<?>> task) {
    CompletionStage<Done> now = completedStage(Done.getInstance());
    return begin(survey) ? now.thenCompose(any -> task.get()).handle((any, it) -> end(it)) : now;
  }

  private synchronized boolean begin(Survey survey) {
    var offering =
        survey.nodes().values().stream().filter(it -> offer.apply(it).isPresent()).toList();
    Function<NodeInfo, Task> task = offer.andThen(Optional::orElseThrow);
    long backoff = MIN_BACKOFF.toNanos() << Math.min(state.failures(), MAX_DOUBLINGS);
    boolean isTurn =
        offering.stream().map(task).noneMatch(Task::running)
            && offering.stream()
                .min(
                    Comparator.comparing(task.andThen(Task::failures))
                        .thenComparing(NodeInfo::node))
                .filter(first -> first.node().equals(node.id().name()))
                .isPresent()
            && (state.failures() == 0 || node.monotonic().nanos() - failedAt >= backoff);
    if (isTurn) {
      state = new Task(true, state.failures(), state.failure());
    }
    return isTurn;
  }

  private synchronized Done end(Throwable failure) {
    // The streams of a node that shuts down end abruptly.
    if (failure == null || Failures.cause(failure) instanceof AbruptStreamTerminationException) {
      state = Task.IDLE;
    } else {
      String reason = Failures.message(failure);
      state = new Task(false, state.failures() + 1, Optional.of(reason));
      failedAt = node.monotonic().nanos();
      onFailure.accept(reason);
    }
    return Done.getInstance();
  }
}
