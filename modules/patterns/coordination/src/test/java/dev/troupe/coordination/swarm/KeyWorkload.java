package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Writes, reads, compares and swaps, and watches keys. Reads are linearizable, no increment is lost
 * or applied twice, and watchers converge without going back to an older value.
 */
final class KeyWorkload implements Workload {

  private static final String PREFIX = "config/";
  private static final String COUNTER = "counter";
  private static final int KEYS = 6;

  private final Cluster cluster;
  private final Simulation sim;
  private final RandomGenerator random;

  /** Long values make a watcher read the keys in several pages. */
  private final String padding;

  private final Map<String, Long> acknowledged = new TreeMap<>();
  private final Map<Long, Long> revisionOfWrite = new TreeMap<>();
  private final Map<String, Map<String, Long>> views = new TreeMap<>();
  private boolean viewsAdvance = true;
  private long writes;
  private int incrementsSent;
  private int incrementsApplied;
  private int incrementsRejected;

  KeyWorkload(Cluster cluster) {
    this.cluster = cluster;
    sim = cluster.simulation();
    random = cluster.swarm().random("keys");
    padding = " ".repeat(cluster.swarm().enabled("long-values") ? 26_000 : 0);
    cluster.deploy(List.of("n2", Cluster.CLIENT), host -> watcher(host, host.name()));
    sim.always("a watcher never reports an older value after a newer one", () -> viewsAdvance);
  }

  private Behavior<Watcher.Heard> watcher(Cluster.Host host, String name) {
    return Behaviors.setup(
        context -> {
          views.remove(name);
          return Watcher.all(
              host.coordination(),
              PREFIX,
              values -> host.code().call(() -> views.put(name, reported(name, values))));
        });
  }

  private Map<String, Long> reported(String watcher, Map<String, String> values) {
    var view = new TreeMap<String, Long>();
    values.forEach((key, value) -> view.put(key, writeOf(value)));
    views
        .getOrDefault(watcher, Map.of())
        .forEach(
            (key, before) ->
                viewsAdvance &=
                    revisionOfWrite.getOrDefault(before, 0L)
                        <= revisionOfWrite.getOrDefault(
                            view.getOrDefault(key, 0L), Long.MAX_VALUE));
    return view;
  }

  private static long writeOf(String value) {
    return Long.parseLong(value.substring(0, value.indexOf('.')));
  }

  @Override
  public void step() {
    switch (random.nextInt(4)) {
      case 0 -> write(PREFIX + random.nextInt(KEYS));
      case 1 -> read(PREFIX + random.nextInt(KEYS));
      default -> increment(cluster.anyNode());
    }
  }

  private void write(String key) {
    long write = ++writes;
    cluster.send(
        cluster.anyNode(),
        new Key.Write(0, List.of(), List.of(Operation.put(key, write + "." + padding))),
        outcome -> {
          if (outcome instanceof Answered<Key.WriteReply>(Key.Written(long revision))) {
            assertThat(revisionOfWrite).as("revisions of writes").doesNotContainValue(revision);
            revisionOfWrite.put(write, revision);
            acknowledged.merge(key, revision, Math::max);
          }
        });
  }

  private void read(String key) {
    long known = acknowledged.getOrDefault(key, 0L);
    cluster.send(
        cluster.anyNode(),
        new Key.Get(key),
        outcome -> {
          if (outcome instanceof Answered<Key.Entry>(Key.Entry entry)) {
            assertThat(entry.revision()).as("revision of a read").isGreaterThanOrEqualTo(known);
          }
        });
  }

  private void increment(String node) {
    cluster.send(
        node,
        new Key.Get(COUNTER),
        read -> {
          if (read instanceof Answered<Key.Entry>(Key.Entry entry)) {
            incrementsSent++;
            cluster.send(
                node,
                new Key.Write(
                    0,
                    List.of(Condition.version(COUNTER, entry.version())),
                    List.of(Operation.put(COUNTER, "" + (count(entry) + 1)))),
                this::incremented);
          }
        });
  }

  private void incremented(Outcome<Key.WriteReply> outcome) {
    if (outcome instanceof Answered<Key.WriteReply>(Key.Written written)) {
      incrementsApplied++;
    } else if (!(outcome instanceof Unknown)) {
      incrementsRejected++;
    }
  }

  private static int count(Key.Entry counter) {
    return counter.value().map(Integer::parseInt).orElse(0);
  }

  /** Starts watchers in the middle of a burst of writes, and expects all watchers to converge. */
  @Override
  public void verify(Duration timeout) {
    for (int key = 0; key < KEYS; key++) {
      String name = PREFIX + key;
      sim.after(Duration.ofNanos(random.nextLong(8_000_000)), () -> write(name));
    }
    for (int i = 0; i < 6; i++) {
      String name = "late-" + i;
      sim.after(
          Duration.ofNanos(random.nextLong(10_000_000)),
          () -> cluster.on(cluster.anyNode(), host -> cluster.spawn(host, watcher(host, name))));
    }
    sim.runFor(Duration.ofSeconds(1));
    // A watcher whose member was cut off asks again after a minute.
    long deadline = cluster.nanos() + 2 * timeout.toNanos();
    for (var stored = stored(); !hasConverged(stored); stored = stored()) {
      assertThat(cluster.nanos() < deadline)
          .withFailMessage("watchers did not converge%nstored %s, seen %s", stored, views)
          .isTrue();
      sim.runFor(Duration.ofSeconds(5));
    }
    if (cluster.reply(new Key.Watch(PREFIX, 0, 1)) instanceof Key.Compacted) {
      sim.reached("compacted");
    }
  }

  private boolean hasConverged(Map<String, Long> stored) {
    return views.size() == 8 && views.values().stream().allMatch(stored::equals);
  }

  private Map<String, Long> stored() {
    var stored = new TreeMap<String, Long>();
    String after = "";
    while (true) {
      var page = cluster.reply(new Key.Browse(PREFIX, after, 100));
      for (var entry : page.entries()) {
        stored.put(entry.key().substring(PREFIX.length()), writeOf(entry.value().orElseThrow()));
        after = entry.key();
      }
      if (!page.more()) {
        return stored;
      }
      sim.reached("paged");
    }
  }

  @Override
  public void verifyDurable() {
    acknowledged.forEach(
        (key, revision) ->
            assertThat(cluster.reply(new Key.Get(key)).revision())
                .as("revision of an acknowledged write")
                .isGreaterThanOrEqualTo(revision));
    assertThat(count(cluster.reply(new Key.Get(COUNTER))))
        .as("the counter")
        .isBetween(incrementsApplied, incrementsSent - incrementsRejected);
  }
}
