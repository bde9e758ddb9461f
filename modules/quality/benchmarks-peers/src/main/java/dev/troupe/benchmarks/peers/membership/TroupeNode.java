package dev.troupe.benchmarks.peers.membership;

import static java.util.stream.Collectors.toMap;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.membership.Membership;
import dev.troupe.membership.gossip.Status;
import java.util.Map;
import java.util.SortedMap;

/** A node on {@code troupe.conf} that prints the changes of its {@link Membership}. */
public final class TroupeNode {

  private final String self;
  private Map<String, SortedMap<String, String>> known = Map.of();

  private TroupeNode(String self) {
    this.self = self;
  }

  /** The argument is the node's settings. It publishes each line of its input. */
  public static void main(String[] arguments) {
    var system = ApplicationJvm.system(arguments[0]);
    var node = new TroupeNode(system.settings().config().getString("troupe.node-name"));
    var membership = Membership.get(system);
    var _ = membership.watch().runForeach(node::printChanges, system);
    ChildJvm.serve(
        words -> {
          Change.UPDATED.print(node.self);
          membership.publish("value", words[0]).toCompletableFuture().join();
          return 0;
        });
  }

  private void printChanges(Membership.Snapshot snapshot) {
    var current =
        snapshot.members().stream()
            .filter(it -> it.status() == Status.UP)
            .collect(toMap(Membership.Member::node, Membership.Member::values));
    current.forEach(
        (member, values) -> {
          if (!known.containsKey(member)) {
            Change.JOINED.print(member);
          } else if (!member.equals(self) && !values.equals(known.get(member))) {
            Change.UPDATED.print(member);
          }
        });
    known.keySet().stream().filter(it -> !current.containsKey(it)).forEach(Change.FAILED::print);
    known = current;
  }
}
