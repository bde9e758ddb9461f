package dev.troupe.starter.overload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Three simulated nodes with slow processors. The first makes the calls of a workload. */
final class SlowCluster implements AutoCloseable {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe { voters = [n1, n2, n3], cluster-journal.nodes = [n1, n2, n3], store.nodes = [n1, n2, n3] }
      """;

  final Simulation sim;

  /** The number of failed calls, by the simple name of their public exception. */
  final Map<String, Integer> failures = new TreeMap<>();

  int answered;
  int open;
  private final IntFunction<CompletionStage<?>> request;
  private int calls;
  private int firstCounted;

  SlowCluster(Workload workload) {
    sim = Simulation.seeded(1).config(SETTINGS).nodes(3, node -> Behaviors.empty()).start();
    sim.eventually(ofMinutes(2), "a cluster", sim.cluster()::isWhole);
    sim.node("n2").call("start", workload::start);
    sim.node("n3").call("start", workload::start);
    request = await(it -> CompletableFuture.completedStage(workload.start(it)));
    sim.runFor(ofSeconds(12)).nodes().forEach(it -> it.slowCpu(Duration.ofNanos(500_000)));
  }

  <T> T await(Function<ActorSystem<?>, CompletionStage<T>> action) {
    var started = new CompletableFuture<CompletionStage<T>>();
    var result = started.thenCompose(it -> it);
    sim.node("n1").call("action", it -> started.complete(action.apply(it)));
    sim.eventually(ofMinutes(1), "a reply", result::isDone);
    return result.join();
  }

  /** Returns the answers per second to 64 clients that each await their answer. */
  int capacity() {
    Duration end = sim.time().plusSeconds(3);
    sim.node("n1").call("clients", it -> IntStream.range(0, 64).forEach(any -> callUntil(end)));
    sim.runFor(ofSeconds(1));
    int before = answered;
    sim.runFor(ofSeconds(2));
    return (answered - before) / 2;
  }

  /** Makes calls at a fixed rate, and returns the answers per second. */
  int offer(int perSecond, int seconds) {
    int before = answered;
    for (int i = 0; i < seconds * 20; i++) {
      burst(perSecond / 20);
      sim.runFor(ofMillis(50));
    }
    return (answered - before) / seconds;
  }

  /** Counts only the failures of later calls. */
  void forgetEarlierCalls() {
    failures.clear();
    firstCounted = calls;
  }

  void burst(int count) {
    open += count;
    sim.node("n1").call("calls", it -> IntStream.range(0, count).forEach(any -> call(() -> {})));
  }

  /** Returns how long the open calls took to end. */
  Duration drain() {
    Duration start = sim.time();
    return sim.eventually(ofMinutes(2), "all replies", () -> open == 0).time().minus(start);
  }

  private void callUntil(Duration end) {
    if (sim.time().compareTo(end) < 0) {
      open++;
      call(() -> callUntil(end));
    }
  }

  private void call(Runnable onAnswer) {
    int number = calls++;
    var _ =
        request
            .apply(number)
            .handle(
                (reply, failure) -> {
                  if (failure == null) {
                    answered++;
                    onAnswer.run();
                  } else if (number >= firstCounted) {
                    Class<?> type = Callbacks.cause(failure).getClass();
                    Class<?> visible = type.isMemberClass() ? type.getSuperclass() : type;
                    failures.merge(visible.getSimpleName(), 1, Integer::sum);
                  }
                  return open--;
                });
  }

  @Override
  public void close() {
    sim.close();
  }
}
