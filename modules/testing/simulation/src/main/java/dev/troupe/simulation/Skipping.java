package dev.troupe.simulation;

import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.calendar.SkippedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs the work that falls due in {@link Simulation#skip}. */
record Skipping(Simulation sim) {
  /** Outlasts the failover of a crashed node's sagas. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  void skip(Duration time) {
    sim.context().sharedState().skipped().skip(time, this::survey, new Wait());
  }

  private List<Outlook> survey() {
    var all = new ArrayList<Outlook>();
    for (SimulatedNode node : sim.nodes()) {
      var reply = new CompletableFuture<List<Outlook>>();
      if (node.call("skip", system -> DueWork.survey(system).thenAccept(reply::complete))) {
        sim.runUntil(Duration.ofSeconds(30), () -> reply.isDone() || !node.isUp());
        all.addAll(reply.getNow(List.of(Outlook.busyWith("the silent node " + node.id()))));
      }
    }
    return all;
  }

  private final class Wait implements SkippedTime.Waiter {
    private final Duration began = sim.time();
    private Duration progressedAt = began;

    @Override
    public void progressed() {
      progressedAt = sim.time();
    }

    @Override
    public void pause(String work) {
      Duration waited = sim.time().minus(began);
      if (sim.time().minus(progressedAt).compareTo(TIMEOUT) > 0
          || waited.dividedBy(TIMEOUT) >= MAX_TIMEOUTS) {
        throw sim.failure("skip has waited %s for %s", waited, work);
      }
      sim.runFor(POLL_INTERVAL);
    }
  }
}
