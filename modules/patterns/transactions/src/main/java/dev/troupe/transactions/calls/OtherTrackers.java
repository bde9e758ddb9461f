package dev.troupe.transactions.calls;

import dev.troupe.core.ask.Asks;
import dev.troupe.transactions.calls.CallProtocol.Message;
import dev.troupe.transactions.calls.CallProtocol.Query;
import dev.troupe.transactions.calls.CallProtocol.QueryReply;
import dev.troupe.transactions.calls.CallProtocol.Wanted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/** Reaches the trackers of the other members. A member without sagas has none. */
record OtherTrackers(ActorSystem<?> system) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Returns the replies of the reachable trackers. It never fails. */
  CompletionStage<List<QueryReply>> query(List<Wanted> requests) {
    CompletionStage<List<QueryReply>> all = CompletableFuture.completedStage(List.of());
    for (Member member : members()) {
      if (!Cluster.get(system).state().getUnreachable().contains(member)) {
        all =
            all.thenCombine(
                query(member.address(), requests),
                (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
      }
    }
    return all;
  }

  /** Resolves the tracker first, because an earlier release could not deserialize the query. */
  private CompletionStage<List<QueryReply>> query(Address member, List<Wanted> requests) {
    return system
        .classicSystem()
        .actorSelection(member + "/system/" + CallProtocol.ACTOR)
        .resolveOne(TIMEOUT)
        .thenCompose(
            it ->
                Asks.get(system)
                    .<Message, QueryReply>ask(
                        Adapter.toTyped(it), replyTo -> new Query(requests, replyTo), TIMEOUT))
        .handle((reply, failure) -> failure == null ? List.of(reply) : List.of());
  }

  /** Returns the other members that may still run calls. */
  List<Member> members() {
    var members = new ArrayList<Member>();
    if (system.settings().classicSettings().HasCluster()) {
      Cluster.get(system).state().getMembers().forEach(members::add);
      members.removeIf(
          it ->
              it.address().equals(system.address())
                  || List.of(MemberStatus.down(), MemberStatus.exiting()).contains(it.status()));
    }
    return members;
  }
}
