package dev.troupe.coordination.example;

import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.registry.Election;
import dev.troupe.coordination.registry.Services;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The coordination needs of an online shop. It reports what it does to {@code log}. */
record Shop(ActorSystem<?> system, CoordinationService coordination, Consumer<String> log) {

  record Mail(String customer, String subject) {}

  static Shop of(ActorSystem<?> system, Consumer<String> log) {
    var coordination = CoordinationService.get(system);
    return new Shop(system, coordination, log);
  }

  CompletionStage<String> billOnce() {
    var timeout = Duration.ofSeconds(30); // how long to wait for the lock
    return coordination.callWithLock("billing", timeout, lock -> bill(lock.token(), lock.lost()));
  }

  CompletionStage<Long> countVisit() {
    return coordination.keys(Long.class).update("visits", old -> old.orElse(0L) + 1);
  }

  CompletionStage<Boolean> claim(String owner) {
    var keys = coordination.keys(String.class);
    return keys.get("owner").thenCompose(read -> keys.compareAndSet(read, owner));
  }

  CompletionStage<Key.WriteReply> open() {
    var puts = List.of(Operation.put("shop/state", "open"), Operation.put("shop/color", "red"));
    long noLease = 0;
    return coordination.ask(new Key.Write(noLease, List.of(Condition.absent("shop/state")), puts));
  }

  void follow() {
    var settings = coordination.keys(String.class).watch("shop/");
    settings.runForeach(all -> log.accept("settings " + all), system);
  }

  void campaign() {
    coordination.runWhileLocked("nightly-mails", held -> mailer(held.token()));
  }

  void observe(ActorContext<?> context, Consumer<String> leader) {
    context.spawn(
        Election.observe(
            coordination.protocol(),
            "nightly-mails",
            now -> now.ifPresent(holder -> leader.accept(holder.note()))),
        "leader");
  }

  /** Registers this node's address, and observes the addresses of all instances. */
  void join(ActorContext<?> context, String address, Consumer<SortedMap<String, String>> all) {
    var protocol = coordination.protocol();
    var instance = protocol.node().id().name();
    context.spawn(Services.register(protocol, "orders", instance, address), "address");
    context.spawn(Services.observe(protocol, "orders", all), "addresses");
  }

  CompletionStage<Long> mailLater(String customer) {
    var mails = coordination.jobQueue("mails", Mail.class);
    return mails.enqueue("welcome-" + customer, new Mail(customer, "Welcome"));
  }

  void work() {
    var mails = coordination.jobQueue("mails", Mail.class).withTimeout(Duration.ofSeconds(5));
    mails.withConcurrency(4).handle(job -> send(job.payload()));
  }

  CompletionStage<String> pay() {
    var bank = coordination.rateLimiter("bank", 100); // per second, for all nodes together
    return bank.call(() -> charge());
  }

  private String bill(long token, CompletionStage<?> lost) {
    lost.thenRun(() -> log.accept("lost"));
    log.accept("billed");
    return "billed";
  }

  private Behavior<Void> mailer(long token) {
    log.accept("leads");
    return Behaviors.empty();
  }

  private void send(Mail mail) {
    log.accept("mailed " + mail.customer());
  }

  private CompletionStage<String> charge() {
    return done("charged");
  }

  private CompletionStage<String> done(String what) {
    log.accept(what);
    return CompletableFuture.completedFuture(what);
  }
}
