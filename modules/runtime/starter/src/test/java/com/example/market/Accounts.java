package com.example.market;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import com.example.market.Account.Entry;
import com.example.market.Account.Kind;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.simulation.UserCode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/** Sharded entities on the cluster journal. */
final class Accounts extends Part<ActorSystem<?>> {
  static final int CUSTOMERS = 5;
  private static final Duration TIMEOUT = ofSeconds(5);

  private final Calls deposits = new Calls(run, "deposit");
  private final Set<String> names = new TreeSet<>();

  Accounts(Run run) {
    super(run, "accounts");
  }

  @Override
  ActorSystem<?> start(Instance node) {
    ClusterSharding.get(node.system())
        .init(
            Entity.of(
                Account.KEY,
                it -> UserCode.of(node.node()).supervised(new Account(it.getEntityId()))));
    return node.system();
  }

  @Override
  void request(Instance node, ActorSystem<?> system, long id) {
    deposits.track(
        node,
        id,
        post(system, Kind.DEPOSIT, id)
            .thenRun(() -> run.reports.readBack(node, new Entry(customer(id), Kind.DEPOSIT, id)))
            .exceptionallyCompose(it -> failedStage(new OutcomeUnknownException(it.toString()))));
  }

  CompletionStage<Done> post(ActorSystem<?> system, Kind kind, long id) {
    var entry = new Entry(kind == Kind.CREDIT ? "merchant" : customer(id), kind, id);
    names.add(entry.account());
    return send(system, entry.account(), replyTo -> new Account.Post(entry, replyTo));
  }

  static String customer(long id) {
    return "customer" + id % CUSTOMERS;
  }

  CompletionStage<?> probe(ActorSystem<?> system, String account) {
    return run.sim.isIdle() ? completedStage(account) : send(system, account, Account.Read::new);
  }

  private static <R> CompletionStage<R> send(
      ActorSystem<?> system, String account, Function<ActorRef<R>, Account.Command> request) {
    return ClusterSharding.get(system)
        .entityRefFor(Account.KEY, account)
        .<R>ask(request::apply, TIMEOUT);
  }

  /** Returns the entries of all accounts, each account's in order. */
  List<Entry> entries() {
    return List.copyOf(names).stream()
        .flatMap(name -> ask(it -> send(it, name, Account.Read::new)).all().stream())
        .toList();
  }

  static List<Long> ids(List<Entry> entries, Kind kind) {
    return entries.stream().filter(it -> it.kind() == kind).map(Entry::id).sorted().toList();
  }

  @Override
  void audit() {
    deposits.compareWith(ids(entries(), Kind.DEPOSIT));
  }
}
