package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Taking;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.actor.Actors;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/** Drives a group's {@link Splitter} while this node is its leader, and logs the progress. */
@API(status = API.Status.INTERNAL)
public final class SplitDriver {

  private static final Duration PACE = Duration.ofSeconds(1);
  private static final int PARCELS_PER_LOG_LINE = 1000;

  private record Tick() {}

  private record Stepped(Optional<Taking> taking) {}

  private record Failed(Throwable cause) {}

  private final ActorContext<Object> context;
  private final Splitter splitter;
  private final String group;
  private boolean leads;
  private boolean isBusy;

  /** Read by the status. */
  private volatile Optional<String> state = Optional.empty();

  private SplitDriver(ActorContext<Object> context, Splitter splitter) {
    this.context = context;
    this.splitter = splitter;
    this.group = ClusterJournalSettings.group(splitter.group());
  }

  public static Behavior<Object> create(
      ActorRef<ReplicatedLog.Command> member, Splitter splitter, LocalNode local) {
    return Actors.withTimers(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(new Tick(), PACE);
          var growth = new SplitDriver(context, splitter);
          local.report("the split of " + growth.group, () -> growth.state);
          return Behaviors.receiveMessage(message -> growth.receive(member, message));
        });
  }

  private Behavior<Object> receive(ActorRef<ReplicatedLog.Command> member, Object message) {
    switch (message) {
      case Tick tick -> member.tell(new GetStatus(0, context.getSelf().narrow()));
      case Status status -> {
        leads = status.role() == Role.LEADER;
        state = state.filter(any -> leads);
        if (leads && !isBusy) {
          await(splitter.begin());
        }
      }
      case Stepped(var taking) -> {
        isBusy = false;
        state =
            taking.map(
                it ->
                    "has copied %d batches. Erasure and compaction wait for it. If this lasts, reduce the rate of writes"
                        .formatted(it.parcels()));
        taking.filter(any -> leads).ifPresent(this::proceed);
      }
      case Failed(var cause) -> {
        isBusy = false;
        if (Failures.isOlderBuild(cause)) {
          state =
              Optional.of(
                  "waits for feature level 2, or 4 if it has sagas. Upgrade all nodes, and check troupe.replicated-log.max-feature-level");
        }
        context.getLog().info("The split of {} is delayed: {}", group, cause.getMessage());
      }
      default -> {
        return Behaviors.unhandled();
      }
    }
    return Behaviors.same();
  }

  private void proceed(Taking taking) {
    Share share = taking.share();
    if (taking.whole() || taking.parcels() % PARCELS_PER_LOG_LINE == 0) {
      context
          .getLog()
          .info(
              "{} {} slices {} to {} to {}: {} batches",
              group,
              taking.whole() ? "has moved" : "is moving",
              share.slices().from(),
              share.slices().to(),
              ClusterJournalSettings.group(share.group()),
              taking.parcels());
    }
    await(splitter.step(taking));
  }

  private void await(CompletionStage<Optional<Taking>> step) {
    isBusy = true;
    context.pipeToSelf(
        step,
        (taking, failure) ->
            failure == null ? new Stepped(taking) : new Failed(Failures.cause(failure)));
  }
}
