package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.ratelimit.Limit;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.coordination.registry.Election;
import dev.troupe.coordination.registry.Services;
import dev.troupe.simulation.HostileInput;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends legal but awkward arguments in every request. Each must be applied or rejected without
 * harming the other workloads, and every key that was accepted must be listed and read back.
 */
final class HostileWorkload implements Workload {

  private static final int MAX_REQUESTS = 40;
  private static final int LONG = 40_000;

  private final Cluster cluster;
  private final HostileInput input;
  private final RandomGenerator random;
  private final boolean longStrings;
  private final boolean hostileActors;
  private final Set<String> written = new TreeSet<>();
  private final Deque<List<String>> bulk = new ArrayDeque<>();
  private long lease;
  private int requests;

  HostileWorkload(Cluster cluster) {
    this.cluster = cluster;
    var swarm = cluster.swarm();
    input = swarm.input("hostile");
    random = swarm.random("hostile requests");
    longStrings = swarm.enabled("long-strings");
    hostileActors = swarm.enabled("hostile-actors");
    if (cluster.maxEntries() > 10_000 && swarm.enabled("similar-keys", 0.3)) {
      var keys = HostileInput.similarKeys(10_000);
      for (int from = 0; from < keys.size(); from += 1_000) {
        bulk.add(keys.subList(from, from + 1_000));
      }
    }
  }

  private String text() {
    return longStrings ? input.string(LONG) : input.shortString();
  }

  private int count(int limit) {
    return (int) input.count(limit);
  }

  @Override
  public void step() {
    if (!bulk.isEmpty()) {
      put(bulk.remove(), "v");
    }
    if (requests++ >= MAX_REQUESTS) {
      return;
    }
    switch (random.nextInt(12)) {
      case 0, 1 -> put(List.of(text()), text());
      case 2 -> grant();
      case 3 -> send(new Lock.Acquire(text(), lease, text(), count(2), true, input.count(1_000)));
      case 4 -> send(new Job.Enqueue(text(), text(), count(9), input.count(1_000), count(3)));
      case 5 -> send(new Job.Take(text(), lease, input.count(1_000)));
      case 6 -> send(new Limit.Claim(text(), lease, input.count(1_000_000), input.count(10)));
      case 7 -> send(new Key.Browse(random.nextBoolean() ? "" : text(), text(), count(1_000)));
      case 8 -> send(new Key.Watch(text(), input.count(10), count(1_000)));
      case 9 -> send(new Lease.Browse(input.count(10), count(1_000)));
      case 10 -> failConditions();
      default -> startActor();
    }
  }

  private void send(Ask<?> request) {
    cluster.send(cluster.anyNode(), request, outcome -> {});
  }

  private void put(List<String> keys, String value) {
    cluster.send(
        cluster.anyNode(),
        new Key.Write(0, List.of(), keys.stream().map(key -> Operation.put(key, value)).toList()),
        outcome -> {
          if (outcome instanceof Answered) {
            written.addAll(keys);
          }
        });
  }

  private void grant() {
    long ttl = random.nextBoolean() ? 5_000 : Math.min(input.count(100), 5_000);
    cluster.send(
        cluster.anyNode(),
        new Lease.Grant(text(), ttl),
        outcome -> {
          if (outcome instanceof Answered<Lease.Granted>(Lease.Granted granted)) {
            lease = granted.lease();
          }
        });
  }

  /** The reply to a write whose conditions fail contains the values of their keys. */
  private void failConditions() {
    String key = "contended";
    put(List.of(key), text());
    send(
        new Key.Write(
            0,
            Collections.nCopies(input.size(500), Condition.version(key, -1)),
            List.of(Operation.put(key, ""))));
  }

  private void startActor() {
    if (!hostileActors) {
      return;
    }
    String name = text();
    int kind = random.nextInt(5);
    cluster.on(
        cluster.anyNode(),
        host -> {
          var coordination = host.coordination();
          switch (kind) {
            case 0 -> cluster.spawn(host, Watcher.all(coordination, name, values -> {}));
            case 1 -> cluster.spawn(host, Election.observe(coordination, name, leader -> {}));
            case 2 ->
                cluster.spawn(
                    host, Exclusive.create(coordination, name, name, held -> Behaviors.empty()));
            case 3 -> cluster.spawn(host, Services.register(coordination, "odd", name, name));
            default -> RateLimiter.start(coordination, name, input.count(1_000_000)).tryAcquire();
          }
        });
  }

  /** A changed setting may have lowered {@code max-entries} far below the number of keys. */
  @Override
  public void repair() {
    var probe = new Key.Write(0, List.of(), List.of(Operation.put("probe", "")));
    if (cluster.maxEntries() > 10_000
        && cluster.call(probe) instanceof Outcome.Refused<?>(String reason)
        && reason.contains("max-entries")) {
      verifyDurable();
      var keys = HostileInput.similarKeys(10_000);
      for (int from = 0; from < keys.size(); from += 1_000) {
        var deletes = keys.subList(from, from + 1_000).stream().map(Operation::delete).toList();
        cluster.reply(new Key.Write(0, List.of(), deletes));
      }
      keys.forEach(written::remove);
    }
  }

  @Override
  public void verify(Duration timeout) {
    // The health of the group and of the other workloads is the check.
  }

  @Override
  public void verifyDurable() {
    var missing = new TreeSet<>(written);
    String after = "";
    for (boolean more = true; more; ) {
      var page = cluster.reply(new Key.Browse("", after, Integer.MAX_VALUE));
      page.entries().forEach(entry -> missing.remove(entry.key()));
      more = page.more();
      after = more ? page.entries().getLast().key() : "";
    }
    assertThat(missing.stream().map(key -> "'" + Texts.cut(key, 30) + "'").limit(5))
        .as("accepted keys that are not listed")
        .isEmpty();
  }
}
