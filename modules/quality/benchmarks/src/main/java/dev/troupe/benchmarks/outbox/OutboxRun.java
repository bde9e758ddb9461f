package dev.troupe.benchmarks.outbox;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.harness.cluster.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three nodes that each publish to the next, observed over HTTP. */
final class OutboxRun implements AutoCloseable {

  private final Jvms jvms;
  private final List<Api> nodes;

  /**
   * @param inFlight the maximum number of messages in flight per node
   */
  OutboxRun(Path folder, int inFlight) {
    jvms =
        Jvms.start(
            folder,
            PublishingNode.class,
            PublishingNode.NODES.stream().map(id -> new NodeSpec(id, List.of("teller"))).toList(),
            Map.of("troupe.outbox.max-in-flight", inFlight),
            Jvms.FLAGS);
    nodes = PublishingNode.NODES.stream().map(jvms::api).toList();
  }

  /** Returns the total events per second of all nodes, for each round. */
  List<Double> perSecond(Duration cold, Duration round, int rounds) {
    jvms.pass(cold);
    var all = new ArrayList<Double>();
    for (int i = 0; i < rounds; i++) {
      long begin = System.nanoTime();
      long before = jvms.during(this::sent);
      jvms.pass(round);
      all.add((jvms.during(this::sent) - before) * 1e9 / (System.nanoTime() - begin));
    }
    return all;
  }

  private long sent() {
    long sent = 0;
    for (Api node : nodes) {
      var status = Api.require(() -> node.get("/outboxes/" + PublishingNode.OUTBOX));
      sent += status.body().get("sent").longValue();
    }
    return sent;
  }

  @Override
  public void close() {
    jvms.close();
  }
}
