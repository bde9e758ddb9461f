package dev.troupe.transactions.placement;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/** Asks the other members of the cluster, if there is one, which names they run. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class OtherMembers {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;

  public OtherMembers(ActorSystem<?> system) {
    this.system = system;
  }

  /** Identifies the reachable members. The list changes when one of them restarts. */
  public List<Long> uids() {
    return isCluster()
        ? reachable().stream().map(it -> it.uniqueAddress().longUid()).toList()
        : List.of();
  }

  /** Returns whether one of them replies that it has started this name with partitions. */
  public CompletionStage<Boolean> anyHosts(String name) {
    var any = new CompletableFuture<Boolean>();
    var replies = new ArrayList<CompletableFuture<?>>();
    if (isCluster()) {
      for (Member member : reachable()) {
        String host = member.address() + "/system/" + Partitions.PREFIX + name;
        replies.add(
            Patterns.ask(system.classicSystem().actorSelection(host), new Identify(name), TIMEOUT)
                .thenApply(
                    it -> ((ActorIdentity) it).getActorRef().isPresent() && any.complete(true))
                .toCompletableFuture());
      }
    }
    var _ =
        CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
            .whenComplete((done, noReply) -> any.complete(false));
    return any;
  }

  private boolean isCluster() {
    return system.settings().classicSettings().HasCluster();
  }

  private List<Member> reachable() {
    var cluster = Cluster.get(system);
    var state = cluster.state();
    var members = new ArrayList<Member>();
    state.getMembers().forEach(members::add);
    members.removeIf(
        it -> it.address().equals(cluster.selfAddress()) || state.getUnreachable().contains(it));
    return members;
  }
}
