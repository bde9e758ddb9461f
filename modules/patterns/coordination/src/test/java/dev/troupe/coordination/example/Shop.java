package dev.troupe.coordination.example;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.Job.Enqueue;
import dev.troupe.coordination.jobs.Job.Enqueued;
import dev.troupe.coordination.jobs.Worker;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.coordination.registry.Election;
import dev.troupe.coordination.registry.Services;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The coordination needs of an online shop. */
record Shop(ActorContext<?> context, Coordination coordination, String node) {

  /** Reports the keys with the prefix {@code shop/}, now and after every change. */
  void follow(Consumer<SortedMap<String, String>> settings) {
    context.spawn(Watcher.all(coordination, "shop/", settings), "settings");
  }

  /** Registers this node's address, and observes the addresses of all instances. */
  void join(String address, Consumer<SortedMap<String, String>> others) {
    context.spawn(Services.register(coordination, "orders", node, address), "address");
    context.spawn(Services.observe(coordination, "orders", others), "addresses");
  }

  /** Reports each new leader. */
  void hear(Consumer<String> leader) {
    context.spawn(
        Election.observe(
            coordination, "nightly-mails", now -> now.ifPresent(it -> leader.accept(it.note()))),
        "leader");
  }

  /** Enqueues a job for any worker to run. */
  CompletionStage<Outcome<Enqueued>> mailLater(String customer) {
    return coordination.ask(new Enqueue("mails", customer, 5, 0, 3));
  }

  /** Starts a worker. A job that fails three times is dead-lettered. */
  void mail(Function<Job.Taken, CompletionStage<?>> work) {
    context.spawn(Worker.create(coordination, "mails", work), "worker");
  }

  /** Limits all nodes together to 100 requests per second. */
  RateLimiter bank() {
    return RateLimiter.start(coordination, "bank", 100);
  }
}
