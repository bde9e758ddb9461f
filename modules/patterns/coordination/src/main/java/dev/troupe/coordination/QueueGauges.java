package dev.troupe.coordination;

import dev.troupe.consensus.state.Host;
import dev.troupe.coordination.AppliedState.View;
import dev.troupe.coordination.jobs.Claims;
import dev.troupe.coordination.jobs.JobCommands;
import dev.troupe.coordination.jobs.JobStore;
import dev.troupe.coordination.jobs.Jobs;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Measures each queue while this member is the leader, whether or not the queue has a worker. */
final class QueueGauges {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** A metric has a limited number of series, so further queues get one only when in trouble. */
  private static final int MAX_HEALTHY_QUEUES = 200;

  private static final long MAX_HEALTHY_LAG_SECONDS = 60;
  private static final List<Claims.Lane> LANES = List.of(Claims.Lane.values());

  enum Signal {
    ELECTED,
    STEPPED_DOWN,
    TICK
  }

  /** A ready job that has no date, and when this node first saw it, on the monotonic clock. */
  private record Undated(long job, long token, long seenAt) {}

  private final Monitoring monitoring;
  private final NodeContext node;
  private final AppliedState latest;
  private final ActorRef<Preparer.Message> preparer;
  private final Set<String> reported = new TreeSet<>();
  private final Map<String, Undated> undated = new TreeMap<>();

  private QueueGauges(Host<?> host, AppliedState latest, ActorRef<Preparer.Message> preparer) {
    this.monitoring = Monitoring.get(host.context().getSystem());
    this.node = host.node();
    this.latest = latest;
    this.preparer = preparer;
  }

  static ActorRef<Signal> start(
      Host<?> host, AppliedState latest, ActorRef<Preparer.Message> preparer) {
    var gauges = new QueueGauges(host, latest, preparer);
    Behavior<Signal> behavior =
        Behaviors.withTimers(
            timers ->
                Behaviors.receive(Signal.class)
                    .onAnyMessage(signal -> gauges.receive(signal, timers))
                    .onSignal(PostStop.class, stop -> gauges.receive(Signal.STEPPED_DOWN, timers))
                    .build());
    return Actors.spawnWatched(host.context(), behavior, "queue-gauges");
  }

  private Behavior<Signal> receive(Signal signal, TimerScheduler<Signal> timers) {
    if (signal == Signal.STEPPED_DOWN) {
      timers.cancelAll();
      for (String queue : reported) {
        monitoring.measure("queue-status", "queue", queue);
        failures(queue).stopped();
      }
    } else {
      timers.startSingleTimer(Signal.TICK, INTERVAL);
      measure(latest.get());
    }
    return Behaviors.same();
  }

  private void measure(View view) {
    JobStore store = view.state().jobStore();
    var queues = new TreeSet<>(reported);
    queues.addAll(store.heap().usages().orElseThrow().byQueue().keySet());
    queues.addAll(store.stored().queues().keySet());
    undated.keySet().retainAll(store.heap().ready().keySet());
    for (String queue : queues) {
      if (store.lacksNext(queue, LANES)) { // Without a worker, nothing else loads its oldest job.
        preparer.tell(new Preparer.Load(new JobCommands.Source(queue, LANES)));
      }
      Claims.Usage usage = store.usage(queue);
      long lag = TimeUnit.MILLISECONDS.toSeconds(lagMillis(queue, view));
      if (reported.size() < MAX_HEALTHY_QUEUES
          || usage.deadLetters() > 0
          || lag > MAX_HEALTHY_LAG_SECONDS) {
        reported.add(queue);
      }
      if (reported.contains(queue)) {
        monitoring.measure(
            "queue-status", "queue", queue, "jobs", usage.jobs() - usage.deadLetters(), "lag", lag);
        failures(queue).deadLetters(usage.deadLetters());
      }
    }
  }

  /** Returns the longest time for which a job in the heap has been ready. */
  private long lagMillis(String queue, View view) {
    Jobs jobs = view.state().jobs();
    var ready = jobs.ready().get(queue);
    if (ready == null) {
      return 0;
    }
    long now = node.monotonic().nanos();
    Undated watched = undated.remove(queue);
    long lag = 0;
    for (long job : ready.descendingMap().values()) {
      var item = jobs.items().get(job);
      if (item.readySince().isPresent()) {
        lag = Math.max(lag, view.dateAt(now) - item.readySince().getAsLong());
      } else if (watched != null && watched.job == job && watched.token == item.token()) {
        lag = Math.max(lag, TimeUnit.NANOSECONDS.toMillis(now - watched.seenAt));
        undated.put(queue, watched);
      } else {
        undated.putIfAbsent(queue, new Undated(job, item.token(), now));
      }
    }
    return lag;
  }

  private FailureReporter failures(String queue) {
    return new FailureReporter(monitoring, FailureReporter.Kind.JOB, queue);
  }
}
