package dev.troupe.membership.gossip;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SWIM's accuracy and speed with the default settings, for members that start together. */
@Tag("slow")
@Tag("sweep")
class PartitionPropertiesTest {
  private final GossipSettings settings = Entries.settings("contacts = [n1, n2, n3]");

  private record Link(NodeId from, NodeId to) {}

  @ParameterizedTest(name = "{0} members, {1} seeds")
  @CsvSource({"5, 60", "10, 30", "20, 12", "40, 6", "80, 3"})
  void membersThatCanAlwaysReachEachOtherNeverRemoveEachOther(int size, int seeds) {
    long removals = 0;
    for (int seed = 0; seed < seeds; seed++) {
      Network network = started(size, seed);
      Set<Link> broken = brokenLinks(network, seed);
      List<Link> removed = removals(network);

      network.delivered = it -> !broken.contains(new Link(it.message().from(), it.to()));
      network.run(ofSeconds(10 + network.random.nextInt(80)));
      network.delivered = it -> true;
      secondsUntil(network, () -> agree(network));

      assertThat(removed)
          .as("removals with seed %d", seed)
          .allMatch(it -> broken.contains(it) || broken.contains(new Link(it.to(), it.from())));
      removals += removed.size();
    }
    assertThat(removals).as("without removals it proves nothing").isGreaterThan(size);
  }

  /** Long names make every message larger, so that the members exhaust their budgets. */
  @ParameterizedTest(name = "seed {0}, cut for {1} s")
  @CsvSource({"1, 10", "2, 15", "3, 20"})
  void membersWithLongNamesKeepEachOtherWhenAPartitionHeals(int seed, int seconds) {
    int size = 80;
    String name = "orders-%d.orders.production.svc.cluster.local";
    var network = new Network(seed);
    network.names = it -> new NodeId(name.formatted(it));
    var joining =
        Entries.settings("contacts = [%s, %s]".formatted(name.formatted(1), name.formatted(2)));
    for (int i = 1; i <= size; i++) {
      network.add(i, joining, View.EMPTY);
    }
    secondsUntil(network, () -> agree(network));
    Set<NodeId> cutOff = Set.copyOf(List.copyOf(network.states.keySet()).subList(0, size / 3));
    List<Link> removed = removals(network);

    network.delivered = it -> cutOff.contains(it.message().from()) == cutOff.contains(it.to());
    network.run(ofSeconds(seconds));
    network.delivered = it -> true;
    secondsUntil(network, () -> agree(network));

    assertThat(removed)
        .isNotEmpty()
        .allMatch(it -> cutOff.contains(it.from()) != cutOff.contains(it.to()));
  }

  /** Returns a list that collects which member removes which. */
  private static List<Link> removals(Network network) {
    List<Link> removed = new ArrayList<>();
    network.observer =
        (member, effect) -> {
          if (effect instanceof Effect.Tell(var entry) && entry.status().isGone()) {
            removed.add(new Link(member, entry.origin()));
          }
        };
    return removed;
  }

  /** Returns two or three sides, two sides with a bridge, or a cut in one direction only. */
  private static Set<Link> brokenLinks(Network network, int seed) {
    List<NodeId> members = List.copyOf(network.states.keySet());
    int first = 1 + network.random.nextInt(members.size() - 2);
    int second = first + network.random.nextInt(2);
    Predicate<NodeId> isLeft = it -> members.indexOf(it) < first;
    Predicate<NodeId> isRight = it -> members.indexOf(it) >= second;
    Set<Link> broken = new HashSet<>();
    for (NodeId from : members) {
      for (NodeId to : members) {
        boolean isRightward = isLeft.test(from) && isRight.test(to);
        boolean isBroken =
            switch (seed % 3) {
              case 0 ->
                  isLeft.test(from) != isLeft.test(to) || isRight.test(from) != isRight.test(to);
              case 1 -> isRightward || (isRight.test(from) && isLeft.test(to));
              default -> isRightward;
            };
        if (isBroken) {
          broken.add(new Link(from, to));
        }
      }
    }
    return broken;
  }

  /**
   * In SWIM §3.1, some member probes a crashed one after e / (e - 1) intervals on average, whatever
   * the size. That probe fails an interval later, and the suspicion then runs out.
   */
  @ParameterizedTest(name = "{0} members")
  @ValueSource(ints = {5, 10, 20, 40, 80})
  void meanTimeToDetectACrashDoesNotGrowWithTheSize(int size) {
    List<Double> suspected = new ArrayList<>();
    List<Double> removed = new ArrayList<>();
    int crashesPerSeed = size / 5;
    for (int seed = 0; suspected.size() < 32; seed++) {
      Network network = started(size, seed);
      for (int i = 0; i < crashesPerSeed; i++) {
        network.run(ofMillis(network.random.nextInt(5_000)));
        List<NodeId> running = List.copyOf(network.states.keySet());
        NodeId victim = running.get(network.random.nextInt(running.size()));
        network.states.remove(victim);
        var others = network.states.values();
        suspected.add(
            secondsUntil(
                network,
                () -> others.stream().anyMatch(it -> it.suspects(network.now).contains(victim))));
        removed.add(suspected.getLast() + secondsUntil(network, () -> agree(network)));
      }
    }
    double untilSuspected = Math.E / (Math.E - 1) + 1;
    assertThat(mean(suspected)).isBetween(1.0, untilSuspected);
    assertThat(mean(removed)).isBetween(6.0, untilSuspected + 5);
  }

  private static double mean(List<Double> values) {
    return values.stream().mapToDouble(it -> it).average().orElseThrow();
  }

  private Network started(int size, int seed) {
    var network = new Network(seed);
    for (int i = 1; i <= size; i++) {
      network.add(i, settings, View.EMPTY);
    }
    secondsUntil(network, () -> agree(network));
    return network;
  }

  private static boolean agree(Network network) {
    View view = network.states.firstEntry().getValue().view();
    return view.size() == network.states.size()
        && view.entries().stream().allMatch(it -> it.status() == Status.UP)
        && network.states.values().stream().allMatch(it -> it.view().range().equals(view.range()));
  }

  private static double secondsUntil(Network network, BooleanSupplier condition) {
    int tenths = 0;
    while (!condition.getAsBoolean()) {
      assertThat(++tenths).as("tenths of a second").isLessThan(1_200);
      network.run(ofMillis(100));
    }
    return tenths / 10.0;
  }
}
