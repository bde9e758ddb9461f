package dev.troupe.starter.jobs;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.state.Ask;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A simulated application with {@code troupe.conf} and one queue. A mail is a number. */
final class Mailer implements AutoCloseable {

  /** Makes a few hundred jobs or keys enough to use the journal's rows in every way. */
  static final String SMALL_HEAP = "troupe.coordination.max-bytes = 200000\n";

  /** Gives each node a worker, which dead-letters negative mails. */
  static final String WORKERS = "mailer.workers = on\n";

  final Simulation sim;

  /** The mails that the workers have sent, in order. */
  final List<Integer> sent = new ArrayList<>();

  Mailer(long seed, int nodes, String settings) {
    String voters = List.of("n1", "n2", "n3").subList(0, nodes).toString();
    sim =
        Simulation.seeded(seed)
            .config(
                "include required(classpath(\"troupe.conf\"))\ntroupe.voters = %1$s, troupe.cluster-journal.nodes = %1$s\nmailer.workers = off\n%2$s"
                    .formatted(voters, settings))
            .nodes(
                nodes,
                node ->
                    Behaviors.setup(
                        context -> {
                          var system = context.getSystem();
                          if (system.settings().config().getBoolean("mailer.workers")) {
                            work(mails(system).withConcurrency(8));
                          }
                          return Behaviors.empty();
                        }))
            .start();
    awaitCluster();
  }

  void awaitCluster() {
    sim.eventually(ofMinutes(2), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(3));
  }

  static JobQueue<Integer> mails(ActorSystem<?> system) {
    return CoordinationService.get(system).jobQueue("mails", Integer.class);
  }

  void work(JobQueue<Integer> queue) {
    queue.process(
        job -> {
          if (job.payload() < 0) {
            throw new RejectedException("no such address");
          }
          return CompletableFuture.completedStage(sent.add(job.payload()));
        });
  }

  void awaitSent(int count) {
    sim.eventually(ofMinutes(2), count + " mails", () -> sent.size() >= count);
  }

  <T> T await(Function<ActorSystem<?>, CompletionStage<T>> request) {
    return each(0, 1, (system, any) -> request.apply(system)).getFirst();
  }

  <R> R ask(Ask<R> request) {
    return await(it -> CoordinationService.get(it).ask(request));
  }

  /** Makes one request for each number from the first node, 64 at a time. */
  <T> List<T> each(
      int from, int to, BiFunction<ActorSystem<?>, Integer, CompletionStage<T>> request) {
    var results = new CompletableFuture<CompletableFuture<List<T>>>();
    sim.node("n1")
        .call(
            "requests",
            system ->
                results.complete(
                    Source.range(from, to - 1)
                        .mapAsync(64, it -> request.apply(system, it))
                        .runWith(Sink.<T>seq(), system)
                        .toCompletableFuture()));
    sim.eventually(ofMinutes(10), "all replies", () -> results.isDone() && results.join().isDone());
    return results.join().join();
  }

  /** Enqueues the mails with their numbers as keys, and returns the ids of their jobs. */
  List<Long> enqueue(int from, int to, Duration delay) {
    return each(from, to, (system, it) -> mails(system).withDelay(delay).enqueue("k" + it, it));
  }

  List<Job.Details> list(boolean onlyDead) {
    var all = new ArrayList<Job.Details>();
    Job.Page page;
    do {
      page = ask(new Job.Browse("mails", onlyDead, all.isEmpty() ? 0 : all.getLast().job(), 97));
      all.addAll(page.jobs());
    } while (page.more());
    return all;
  }

  /** Returns how many entries the coordination group has committed. */
  long entries() {
    return await(it -> JournalAdmin.get(it).status()).groups().stream()
        .filter(it -> it.name().equals("coordination"))
        .findAny()
        .orElseThrow()
        .commit();
  }

  /** Returns the values of a gauge with this tag value, by the running nodes that report it. */
  SortedMap<String, Double> gauge(String metric, String tag) {
    var values = new TreeMap<String, Double>();
    for (SimulatedNode node : sim.nodes()) {
      if (node.isUp()) {
        node.call(
            "metrics",
            system ->
                Monitoring.get(system).meters().all().stream()
                    .filter(it -> it.metric.name().equals(metric) && it.tagValues.contains(tag))
                    .filter(it -> !Double.isNaN(it.value()))
                    .forEach(it -> values.put(node.id().name(), it.value())));
      }
    }
    sim.runFor(Duration.ofMillis(10));
    return values;
  }

  /** Crashes all nodes, and restarts them later with further settings. */
  void restartAfter(Duration outage, String settings) {
    sim.nodes().forEach(SimulatedNode::crash);
    for (SimulatedNode node : sim.runFor(outage).nodes()) {
      node.configure(settings);
      node.restart();
    }
    awaitCluster();
  }

  @Override
  public void close() {
    sim.close();
  }
}
