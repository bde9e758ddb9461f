package dev.troupe.transactions.calls;

import dev.troupe.core.ask.Asks;
import dev.troupe.transactions.calls.CallProtocol.Message;
import dev.troupe.transactions.calls.CallProtocol.Queried;
import dev.troupe.transactions.calls.CallProtocol.Query;
import dev.troupe.transactions.calls.CallProtocol.QueryReply;
import dev.troupe.transactions.calls.CallProtocol.Wanted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.pattern.Patterns;

/** Reaches the trackers of the other members. A member without sagas has none. */
record OtherTrackers(ActorSystem<?> system) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Asks all members. It never fails. */
  CompletionStage<Queried> query(List<Wanted> requests) {
    var members = members();
    var replies = new ArrayList<CompletableFuture<Optional<QueryReply>>>();
    for (Member member : members) {
      replies.add(
          Cluster.get(system).state().getUnreachable().contains(member)
              ? CompletableFuture.failedFuture(new TimeoutException("unreachable"))
              : query(member.address(), requests).toCompletableFuture());
    }
    return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
        .handle(
            (all, failure) -> {
              var result =
                  new Queried(
                      requests.stream().map(Wanted::request).toList(),
                      new ArrayList<>(),
                      new ArrayList<>(),
                      new ArrayList<>());
              for (int i = 0; i < members.size(); i++) {
                if (replies.get(i).isCompletedExceptionally()) {
                  result.silent().add(members.get(i).address());
                } else if (replies.get(i).resultNow().isEmpty()) {
                  result.withoutTracker().add(members.get(i).address());
                } else {
                  result.replies().add(replies.get(i).resultNow().get());
                }
              }
              return result;
            });
  }

  /**
   * Returns empty if the member has no tracker. It identifies that first, because an earlier
   * release could not deserialize the query.
   */
  private CompletionStage<Optional<QueryReply>> query(Address member, List<Wanted> requests) {
    var tracker = system.classicSystem().actorSelection(member + "/system/" + CallProtocol.ACTOR);
    return Patterns.ask(tracker, new Identify(CallProtocol.ACTOR), TIMEOUT)
        .thenCompose(
            identity ->
                ((ActorIdentity) identity)
                    .getActorRef()
                    .map(it -> query(Adapter.<Message>toTyped(it), requests))
                    .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
  }

  private CompletionStage<Optional<QueryReply>> query(
      ActorRef<Message> tracker, List<Wanted> requests) {
    return Asks.get(system)
        .<Message, QueryReply>ask(tracker, replyTo -> new Query(requests, replyTo), TIMEOUT)
        .thenApply(Optional::of);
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
