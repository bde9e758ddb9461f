package dev.troupe.harness.simulated;

import dev.troupe.core.node.NodeId;
import dev.troupe.harness.world.LinkRule;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Network;

/** Applies the link rules of a script to the simulated network. */
final class LinkFaults {

  private final LinkSettings healthy;
  private final TraceRelay trace;

  LinkFaults(LinkSettings healthy, TraceRelay trace) {
    this.healthy = healthy;
    this.trace = trace;
  }

  /** Replaces the link's previous rule. */
  void apply(Network network, String from, String to, LinkRule rule) {
    var source = new NodeId(from);
    var target = new NodeId(to);
    network.heal(source, target);
    network.release(source, target);
    network.link(source, target, healthy);
    switch (rule) {
      case LinkRule.Pass pass -> trace.report(from, "link", "to", to, "rule", "pass");
      case LinkRule.Stall stall -> {
        network.hold(source, target);
        trace.report(from, "link", "to", to, "rule", "stall");
      }
      case LinkRule.Drop drop -> {
        network.cut(source, target);
        trace.report(from, "link", "to", to, "rule", "drop");
      }
      case LinkRule.Refuse refuse -> {
        network.cut(source, target);
        trace.report(from, "link", "to", to, "rule", "refuse");
      }
      case LinkRule.Reset reset -> {
        network.cut(source, target); // messages in flight are lost
        network.heal(source, target);
        trace.report(from, "link", "to", to, "rule", "reset");
      }
      case LinkRule.Slow(var latency, var jitter) -> {
        network.link(
            source, target, healthy.withLatency(Latency.between(latency, latency.plus(jitter))));
        trace.report(
            from,
            "link",
            "to",
            to,
            "rule",
            "slow",
            "latency-ms",
            latency.toMillis(),
            "jitter-ms",
            jitter.toMillis());
      }
    }
  }
}
