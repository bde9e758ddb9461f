package com.example.released;

import static com.example.released.Order.Stage.CHARGING;
import static com.example.released.Order.Stage.DECLINED;
import static com.example.released.Order.Stage.INSURING;
import static com.example.released.Order.Stage.PARKED;
import static com.example.released.Order.Stage.REFUNDING;
import static com.example.released.Order.Stage.REMINDING;
import static com.example.released.Order.Stage.SHIPPED;
import static com.example.released.Order.Stage.UNANSWERED;
import static com.example.released.Order.Stage.WAITING;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Runs the shop for less than a simulated hour, kills it amid its work, and archives its data. */
public final class DataWriter {

  /** With frequent snapshots, a recovery reads a snapshot and a short log after it. */
  private static final String SETTINGS =
      """
      troupe.saga { snapshot-every = 10, max-finished = 2 }
      troupe.replicated-log { snapshot-every-entries = 30, trailing-entries = 5 }
      """;

  private DataWriter() {}

  /** Takes the folder for the archives. Leaves temporary files in the working directory. */
  public static void main(String[] args) throws IOException {
    for (Fixture fixture : Fixture.values()) {
      Path folder = Files.createDirectory(Path.of(fixture.name()));
      write(fixture, folder);
      Archives.zip(folder, Path.of(args[0], fixture.fileName()));
    }
  }

  private static void write(Fixture fixture, Path folder) throws IOException {
    try (var node = new ShopNode(fixture, 1)) {
      node.process.configure(SETTINGS);
      node.restartAfter(Duration.ZERO);
      Shop shop = node.startShop();
      shrinkWalletHeap(node, shop);
      writeIdleWork(node, shop);
      // Finished sagas leave the heap after 10 minutes, and the participant's outcomes after 15.
      node.sim.runFor(ofMinutes(16));
      if (fixture == Fixture.ROWS) {
        node.await(system -> JournalAdmin.get(system).compact()); // flushes the rows to table files
      } else if (fixture == Fixture.BACKUP) {
        node.process.configure(
            "troupe.cluster-journal.backup.folder = \"%s/backup\"".formatted(folder));
      }
      node.restartAfter(ofSeconds(1));
      shop = node.startShop();
      node.sim.runFor(ofSeconds(30)); // The base of the backup has the idle work,
      writeOpenCalls(node, shop);
      node.sim.runFor(ofSeconds(20)); // and its increments have the rest.
      node.process.kill();
      node.ledger.save(folder);
      if (fixture != Fixture.BACKUP) {
        Archives.save(node.process.disk(), folder);
      }
    }
  }

  /** By default, a state machine uses rows only once it has megabytes of replies. */
  private static void shrinkWalletHeap(ShopNode node, Shop shop) {
    node.await(system -> shop.credit(0)); // waits for a leader
    var status = (ReplicatedLog.Status) askWallet(node, to -> new ReplicatedLog.GetStatus(0, to));
    Rules old = status.members().rules().orElseThrow();
    var limits = new TreeMap<>(old.limits());
    limits.put(SizeLimits.MAX_SESSION_BYTES, 64_000L);
    var rules =
        new Rules(old.quorum(), old.sessions(), old.answersEach(), limits, old.featureLevel());
    var reply = askWallet(node, to -> new ReplicatedLog.ChangeRules(0, rules, to));
    if (!(reply instanceof ReplicatedLog.MembersChanged)) {
      throw new IllegalStateException("The wallet's rules were not changed: " + reply);
    }
  }

  private static ReplicatedLog.Reply askWallet(
      ShopNode node, Function<ActorRef<ReplicatedLog.Reply>, ReplicatedLog.Request> request) {
    return node.await(
        system -> {
          var self = Troupe.get(system).node();
          var member =
              self.discovery().peers(ReplicatedLog.key("wallet")).find(self.id()).orElseThrow();
          return AskPattern.ask(member, request::apply, ofSeconds(5), system.scheduler());
        });
  }

  private static void writeIdleWork(ShopNode node, Shop shop) {
    start(node, shop, Order.at(SHIPPED, PARKED), true);
    start(node, shop, Order.at(DECLINED), false);
    node.each(Order.at(WAITING, UNANSWERED), it -> shop.orders.start(it.id(), it));
    node.each(Shop.NUMBERS, shop::sell);
    node.each(Shop.NUMBERS, shop::credit);
    node.await(
        system ->
            shop.coordination
                .keys(Shop.Mail.class)
                .update("newsletter", before -> new Shop.Mail(7)));
    node.process.call(
        "worker",
        system ->
            shop.queue("dead")
                .process(
                    job ->
                        CompletableFuture.failedStage(new RejectedException("no such address"))));
    for (String queue : Shop.QUEUES) {
      node.each(Shop.NUMBERS, it -> shop.enqueue(queue, it))
          .forEach(id -> node.ledger.add("enqueued " + queue, id));
    }
  }

  private static void writeOpenCalls(ShopNode node, Shop shop) {
    start(node, shop, Order.at(INSURING, CHARGING), true);
    start(node, shop, Order.at(REFUNDING), false);
    node.each(Order.at(REMINDING), it -> shop.orders.start(it.id(), it));
    node.await(system -> shop.enqueue("claimed", 0));
    node.process.call(
        "worker",
        system ->
            shop.queue("claimed")
                .process(
                    job -> {
                      node.ledger.add("ran claimed", job.payload().number());
                      return new CompletableFuture<>();
                    }));
  }

  private static void start(ShopNode node, Shop shop, List<Order> orders, boolean isApproved) {
    node.each(orders, it -> shop.orders.startWithSignal(it.id(), it, Shop.APPROVAL, isApproved));
  }
}
