package dev.troupe.transactions.placement;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which host runs which partition. A partition goes to a host only when no other can still run it.
 *
 * @param <H> identifies a host
 */
final class Allocation<H> {

  private final Map<Integer, H> owners = new TreeMap<>();

  /** Per host, the partitions that it may be running. */
  private final Map<H, Set<Integer>> held = new LinkedHashMap<>();

  /** The host that has last preferred each partition. It outlasts the gap between two leaders. */
  private final Map<Integer, H> pins = new TreeMap<>();

  /**
   * Takes a host's report. It keeps what a former coordinator has assigned to it.
   *
   * @param isCurrent whether the host knew all of its assignments
   */
  void report(H host, List<Integer> partitions, boolean isCurrent) {
    if (held.putIfAbsent(host, new TreeSet<>()) == null) {
      partitions.forEach(it -> owners.putIfAbsent(it, host));
    }
    if (isCurrent) {
      held.get(host).removeIf(it -> !host.equals(owners.get(it)));
    }
    held.get(host).addAll(partitions);
  }

  /** Withdraws a host's assignments. They stay with it until it reports them stopped. */
  void revoke(H host) {
    owners.values().removeIf(host::equals);
  }

  /** Removes a host that is known to run nothing. */
  void remove(H host) {
    revoke(host);
    held.remove(host);
    pins.values().removeIf(host::equals);
  }

  /** Exempts a partition from balancing whenever this host can run it. */
  void pin(int partition, H host) {
    pins.put(partition, host);
  }

  /** Gives the free partitions to these hosts, and revokes those that unbalance them. */
  void balance(int partitions, List<H> hosts) {
    if (hosts.isEmpty()) {
      return;
    }
    var movable = new TreeSet<Integer>();
    for (int partition = 0; partition < partitions; partition++) {
      H pinned = pins.get(partition);
      if (pinned != null && hosts.contains(pinned)) {
        moveTo(pinned, partition);
      } else if (ownerOf(partition).map(hosts::contains).orElse(true)) {
        movable.add(partition);
      }
    }
    var free = new TreeSet<>(movable);
    held.values().forEach(free::removeAll);
    var busiestFirst =
        hosts.stream().sorted(Comparator.comparing(it -> -ownedBy(it, movable).size())).toList();
    for (int i = 0; i < hosts.size(); i++) {
      H host = busiestFirst.get(i);
      int share = movable.size() / hosts.size() + (i < movable.size() % hosts.size() ? 1 : 0);
      ownedBy(host, movable).stream().skip(share).forEach(owners::remove);
      for (int owned = ownedBy(host, movable).size(); owned < share && !free.isEmpty(); owned++) {
        owners.put(free.first(), host);
        held.get(host).add(free.removeFirst());
      }
    }
  }

  private void moveTo(H host, int partition) {
    if (held.values().stream().noneMatch(it -> it.contains(partition))) {
      owners.put(partition, host);
      held.get(host).add(partition);
    } else if (!host.equals(owners.get(partition))) {
      owners.remove(partition);
    }
  }

  private List<Integer> ownedBy(H host, Set<Integer> among) {
    return among.stream().filter(it -> host.equals(owners.get(it))).toList();
  }

  Optional<H> ownerOf(int partition) {
    return Optional.ofNullable(owners.get(partition));
  }
}
