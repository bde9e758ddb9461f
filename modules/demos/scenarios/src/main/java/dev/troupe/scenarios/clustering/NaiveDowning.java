package dev.troupe.scenarios.clustering;

import java.time.Duration;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachableMember;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.DowningProvider;
import scala.Option;
import scala.Some;
import scala.concurrent.duration.FiniteDuration;

/**
 * A naive replacement for a split brain resolver: each member downs those that it cannot reach, so
 * both sides of a partition continue.
 */
public final class NaiveDowning extends DowningProvider {

  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private record Down(Address member) {}

  /** Called by Pekko. */
  public NaiveDowning(ActorSystem system) {}

  @Override
  public FiniteDuration downRemovalMargin() {
    return FiniteDuration.Zero();
  }

  @Override
  public Option<Props> downingActorProps() {
    return new Some<>(Props.create(Downing.class, Downing::new));
  }

  private static final class Downing extends AbstractActorWithTimers {
    private final Cluster cluster = Cluster.get(getContext().getSystem());

    @Override
    public void preStart() {
      cluster.subscribe(
          getSelf(),
          ClusterEvent.initialStateAsEvents(),
          UnreachableMember.class,
          ReachableMember.class);
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(UnreachableMember.class, silent -> await(silent.member().address()))
          .match(ReachableMember.class, heard -> getTimers().cancel(heard.member().address()))
          .match(Down.class, down -> cluster.down(down.member()))
          .build();
    }

    private void await(Address member) {
      getTimers().startSingleTimer(member, new Down(member), TIMEOUT);
    }
  }
}
