package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.Wire;
import dev.troupe.core.clock.BoundedClock;
import dev.troupe.core.clock.ClockSettings;
import dev.troupe.core.clock.HybridClock;
import dev.troupe.replication.balance.Balancer;
import dev.troupe.replication.gather.Gather;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.waitinglist.Reply;
import dev.troupe.resilience.waitinglist.RequestId;
import dev.troupe.resilience.waitinglist.RequestWaitingList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The rows whose patterns keep their state in the memory of one node. */
final class LocalRows {

  record Quote(RequestId request) implements Reply, Wire {}

  record Price(RequestId request, String id, ActorRef<Quote> replyTo) implements Wire {}

  record Entry(String id, ActorRef<Boolean> replyTo) {}

  private LocalRows() {}

  static List<Row> all() {
    return List.of(
        Row.of("guard", LocalRows::guard, "Retry", "Timeout", "Circuit Breaker", "Bulkhead"),
        Row.of("waiting-list", LocalRows::waitingList, "Request Waiting List"),
        Row.of("gather", LocalRows::gather, "Scatter-Gather")
            .checkedBy(Row.once(" corner", " market")),
        Row.of("balancer", LocalRows::balancer, "Load Balancing"),
        Row.of("commit-wait", LocalRows::commitWait, "Clock-Bound Wait"),
        Row.of("hybrid-clock", LocalRows::hybridClock, "Hybrid Logical Clock"));
  }

  private static Row.Service guard(Host host) {
    var resilience = Resilience.get(host.system());
    return host.calling(
        "guard",
        id ->
            resilience.call("bank", Host.TIMEOUT, it -> host.ledger().callAsync("guard", id, id)));
  }

  private static Row.Service waitingList(Host host) {
    ActorRef<Price> shop =
        host.guardian()
            .spawn(
                Behaviors.receiveMessage(
                    price -> {
                      if (host.ledger().tryCall("waiting-list", price.id(), price.id())) {
                        price.replyTo().tell(new Quote(price.request()));
                      }
                      return Behaviors.same();
                    }),
                "shop");
    var waiting = new RequestWaitingList<Quote>("shop", 1000, host.system(), host.node());
    var replyTo = host.guardian().spawn(waiting.receiver(), "quotes");
    return host.calling(
        "waiting-list",
        id ->
            waiting.ask(
                Deadline.in(host.system(), Host.TIMEOUT),
                request -> shop.tell(new Price(request, id, replyTo))));
  }

  private static Row.Service gather(Host host) {
    return host.calling(
        "gather",
        id -> {
          var shops = new TreeMap<String, Guard.Call<String>>();
          for (String shop : List.of(" corner", " market")) {
            shops.put(shop, deadline -> host.ledger().callAsync("gather", id + shop, id + shop));
          }
          return Gather.all(host.system(), Deadline.in(host.system(), Host.TIMEOUT), shops)
              .thenCompose(
                  it ->
                      it.isWhole()
                          ? completedStage(id)
                          : failedStage(new TimeoutException("missing: " + it.missing())));
        });
  }

  private static Row.Service balancer(Host host) {
    var shops = new Balancer<String>(Balancer.Policy.LEAST_CONNECTIONS, new Random());
    shops.among(Map.of("corner", 1, "market", 2));
    return host.calling(
        "balancer", id -> shops.call(shop -> host.ledger().callAsync("balancer", id + shop, id)));
  }

  private static Row.Service commitWait(Host host) {
    var clock = BoundedClock.of(host.system(), host.node());
    return host.calling(
        "commit-wait",
        id ->
            clock
                .passed(clock.now().latest())
                .thenCompose(passed -> host.ledger().callAsync("commit-wait", id, id)));
  }

  private static Row.Service hybridClock(Host host) {
    var settings = ClockSettings.from(host.system().settings().config());
    Behavior<Entry> log =
        HybridClock.keeping(
            host.node(),
            settings,
            clock ->
                Behaviors.receiveMessage(
                    entry -> {
                      if (host.ledger().tryCall("hybrid-clock", "at " + clock.now(), entry.id())) {
                        entry.replyTo().tell(true);
                      }
                      return Behaviors.same();
                    }));
    var backoff =
        SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10), 0.2);
    ActorRef<Entry> actor =
        host.guardian().spawn(Behaviors.supervise(log).onFailure(backoff), "audit-log");
    return host.calling(
        "hybrid-clock", id -> host.<Entry, Boolean>ask(actor, to -> new Entry(id, to)));
  }
}
