package dev.troupe.transactions.calls;

import dev.troupe.core.ask.Asks;
import dev.troupe.transactions.calls.CallProtocol.Message;
import dev.troupe.transactions.calls.CallProtocol.Queried;
import dev.troupe.transactions.calls.CallProtocol.Query;
import dev.troupe.transactions.calls.CallProtocol.QueryReply;
import dev.troupe.transactions.calls.CallProtocol.Sender;
import dev.troupe.transactions.calls.CallProtocol.Start;
import dev.troupe.transactions.calls.CallProtocol.Wanted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
final class OtherTrackers {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final ActorRef<Message> self;
  private final Supplier<List<String>> services;
  private final Map<Address, List<String>> servicesByMember = new LinkedHashMap<>();

  OtherTrackers(ActorSystem<?> system, ActorRef<Message> self, Supplier<List<String>> services) {
    this.system = system;
    this.self = self;
    this.services = services;
  }

  Sender self() {
    return new Sender(self, services.get());
  }

  void learn(Sender other) {
    servicesByMember.put(other.address(), other.services());
  }

  void learn(Queried query) {
    servicesByMember.keySet().retainAll(query.silent());
    query.replies().forEach(it -> learn(it.sender()));
  }

  /**
   * Returns whether a member that has not replied may have the call. Every request of another node
   * is searched for, so only that service's nodes may delay it. They are known, because each sends
   * a query before it calls for another node, and when it drains.
   */
  boolean isAwaited(Queried query, Start start) {
    return query.silent().stream()
        .map(member -> servicesByMember.getOrDefault(member, List.of()))
        .anyMatch(offered -> start.remote().map(it -> offered.contains(it.service())).orElse(true));
  }

  /** Asks all other members. It never fails. */
  CompletionStage<Queried> query(List<Wanted> requests) {
    return query(requests, members());
  }

  /** Asks this member too. */
  CompletionStage<Queried> queryAll(List<Wanted> requests) {
    return query(requests, Stream.concat(Stream.of(system.address()), members().stream()).toList());
  }

  private CompletionStage<Queried> query(List<Wanted> requests, List<Address> members) {
    Sender sender = self();
    var replies = new ArrayList<CompletableFuture<Optional<QueryReply>>>();
    for (Address member : members) {
      replies.add(
          isUnreachable(member)
              ? CompletableFuture.failedFuture(new TimeoutException("unreachable"))
              : query(member, it -> new Query(sender, requests, it)).toCompletableFuture());
    }
    return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
        .handle(
            (all, failure) -> {
              var result =
                  new Queried(
                      requests.stream().map(Wanted::request).toList(),
                      new ArrayList<>(),
                      new ArrayList<>());
              for (int i = 0; i < members.size(); i++) {
                if (replies.get(i).isCompletedExceptionally()) {
                  result.silent().add(members.get(i));
                } else {
                  replies.get(i).resultNow().ifPresent(result.replies()::add);
                }
              }
              return result;
            });
  }

  /**
   * Returns empty if the member has no tracker. It identifies that first, because an earlier
   * release could not deserialize the query.
   */
  private CompletionStage<Optional<QueryReply>> query(
      Address member, Function<ActorRef<QueryReply>, Message> query) {
    var tracker = system.classicSystem().actorSelection(member + "/system/" + CallProtocol.ACTOR);
    return Patterns.ask(tracker, new Identify(CallProtocol.ACTOR), TIMEOUT)
        .thenCompose(
            identity ->
                ((ActorIdentity) identity)
                    .getActorRef()
                    .map(it -> query(Adapter.<Message>toTyped(it), query))
                    .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
  }

  private CompletionStage<Optional<QueryReply>> query(
      ActorRef<Message> tracker, Function<ActorRef<QueryReply>, Message> query) {
    return Asks.get(system)
        .<Message, QueryReply>ask(tracker, query, TIMEOUT)
        .thenApply(Optional::of);
  }

  /** Returns the other members that may still run calls. */
  private List<Address> members() {
    var members = new ArrayList<Member>();
    if (system.settings().classicSettings().HasCluster()) {
      Cluster.get(system).state().getMembers().forEach(members::add);
      members.removeIf(
          it ->
              it.address().equals(system.address())
                  || List.of(MemberStatus.down(), MemberStatus.exiting()).contains(it.status()));
    }
    return members.stream().map(Member::address).toList();
  }

  private boolean isUnreachable(Address member) {
    return !member.equals(system.address())
        && Cluster.get(system).state().getUnreachable().stream()
            .anyMatch(it -> it.address().equals(member));
  }
}
