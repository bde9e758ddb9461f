package dev.troupe.transactions.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Hosts come and go, the coordinator changes, and tables and reports are delayed or lost. */
class AllocationTest {

  private record Message(long version, List<Integer> partitions) {}

  private static final class Host {
    final Deque<Message> tables = new ArrayDeque<>();
    final Deque<Message> reports = new ArrayDeque<>();
    final Set<Integer> running = new TreeSet<>();
    Message table = new Message(0, List.of());

    void receive() {
      table = tables.isEmpty() ? table : tables.remove();
      running.addAll(table.partitions());
      reports.add(new Message(table.version(), List.copyOf(running)));
    }

    void finishDraining() {
      running.retainAll(table.partitions());
    }
  }

  private final List<Host> hosts = new ArrayList<>();
  private Allocation<Host> allocation;
  private List<Integer> partitions;
  private long version;

  @Test
  void noPartitionRunsTwiceAndAllEndUpEvenlySpread() {
    for (int seed = 0; seed < 100; seed++) {
      var random = new Random(seed);
      partitions = IntStream.rangeClosed(0, random.nextInt(17)).boxed().toList();
      hosts.clear();
      hosts.add(new Host());
      replaceCoordinator();
      for (int step = 0; step < 300; step++) {
        step(random);
        assertThat(running()).as("seed %d", seed).hasSameSizeAs(Set.copyOf(running()));
      }
      IntStream.range(0, 4).forEach(round -> settle());
      assertThat(running()).as("seed %d", seed).isEqualTo(partitions);
      var shares = hosts.stream().mapToInt(it -> it.running.size()).summaryStatistics();
      assertThat(shares.getMax() - shares.getMin()).as("seed %d", seed).isLessThan(2);
    }
  }

  @Test
  void pinnedPartitionsNeverRunTwiceAndEndUpOnTheirHost() {
    for (int seed = 0; seed < 100; seed++) {
      var random = new Random(seed);
      partitions = IntStream.rangeClosed(0, random.nextInt(4)).boxed().toList();
      hosts.clear();
      hosts.add(new Host());
      replaceCoordinator();
      for (int step = 0; step < 300; step++) {
        allocation.pin(random.nextInt(partitions.size()), hosts.get(random.nextInt(hosts.size())));
        step(random);
        assertThat(running()).as("seed %d", seed).hasSameSizeAs(Set.copyOf(running()));
      }
      partitions.forEach(it -> allocation.pin(it, hosts.getLast()));
      IntStream.range(0, 4).forEach(round -> settle());
      assertThat(hosts.getLast().running).as("seed %d", seed).isEqualTo(Set.copyOf(partitions));
    }
  }

  private void step(Random random) {
    Host host = hosts.get(random.nextInt(hosts.size()));
    switch (random.nextInt(25)) {
      case 0 -> {
        hosts.add(new Host());
        allocation.report(hosts.getLast(), List.of(), false);
      }
      case 1 -> {
        if (hosts.size() > 1 && hosts.remove(host)) {
          allocation.remove(host);
        }
      }
      case 2 -> replaceCoordinator();
      case 3 -> (random.nextBoolean() ? host.tables : host.reports).poll();
      case 4 -> {
        allocation.revoke(host);
        decide(hosts.stream().filter(it -> it != host).toList());
      }
      case 5, 6 -> decide(hosts.stream().filter(it -> random.nextInt(5) > 0).toList());
      case 7, 8, 9 -> host.finishDraining();
      case 10, 11, 12, 13, 14, 15, 16 -> host.receive();
      default -> deliverReport(host);
    }
  }

  private void replaceCoordinator() {
    allocation = new Allocation<>();
    for (Host host : hosts) {
      host.tables.clear();
      host.reports.clear();
      allocation.report(host, List.copyOf(host.running), true);
    }
  }

  private void decide(List<Host> eligible) {
    allocation.balance(partitions.size(), eligible);
    version++;
    for (Host host : hosts) {
      var owned =
          partitions.stream().filter(it -> allocation.ownerOf(it).equals(Optional.of(host)));
      host.tables.add(new Message(version, owned.toList()));
    }
  }

  private void deliverReport(Host host) {
    Optional.ofNullable(host.reports.poll())
        .ifPresent(it -> allocation.report(host, it.partitions(), it.version() == version));
  }

  private void settle() {
    decide(hosts);
    for (Host host : hosts) {
      while (!host.tables.isEmpty()) {
        host.receive();
      }
      host.finishDraining();
      host.receive();
      while (!host.reports.isEmpty()) {
        deliverReport(host);
      }
    }
  }

  private List<Integer> running() {
    return hosts.stream().flatMap(it -> it.running.stream()).sorted().toList();
  }
}
