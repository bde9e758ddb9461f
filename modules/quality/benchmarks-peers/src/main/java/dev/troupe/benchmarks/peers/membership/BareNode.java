package dev.troupe.benchmarks.peers.membership;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/** A member of a Pekko cluster without Troupe. It prints an unreachable member as failed. */
public final class BareNode {

  private BareNode() {}

  /** The argument is the node's settings. The node exits at the end of its input. */
  public static void main(String[] arguments) throws IOException {
    var config = ConfigFactory.load(ConfigFactory.parseString(arguments[0]));
    ActorSystem.create(subscriber(), "benchmark", config);
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(1);
  }

  private static Behavior<ClusterDomainEvent> subscriber() {
    return Behaviors.setup(
        context -> {
          Cluster.get(context.getSystem())
              .subscriptions()
              .tell(Subscribe.create(context.getSelf(), ClusterDomainEvent.class));
          return Behaviors.receiveMessage(
              event -> {
                switch (event) {
                  case ClusterEvent.MemberUp it -> print(Change.JOINED, it.member());
                  case ClusterEvent.ReachableMember it -> print(Change.JOINED, it.member());
                  case ClusterEvent.UnreachableMember it -> print(Change.FAILED, it.member());
                  default -> {}
                }
                return Behaviors.same();
              });
        });
  }

  private static void print(Change change, Member member) {
    change.print(member.address().getHost().orElseThrow());
  }
}
