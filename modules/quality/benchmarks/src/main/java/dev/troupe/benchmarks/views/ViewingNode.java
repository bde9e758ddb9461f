package dev.troupe.benchmarks.views;

import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.node.NodeMain;
import dev.troupe.node.Roles;
import dev.troupe.node.Spawner;
import dev.troupe.node.orders.report.PaymentsReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A standard node with the additional role {@code viewer}. It persists payments, builds a view of
 * them, and traces the start and end of the build.
 */
public final class ViewingNode {

  private static final String PAYMENTS = "troupe.benchmark.payments";
  private static final String BEGUN = "view-begun";
  private static final String BUILT = "view-built";
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private ViewingNode() {}

  public static void main(String[] arguments) {
    NodeMain.run(arguments, Roles.standard().starting("viewer", ViewingNode::start));
  }

  private static void start(NodeContext node, Spawner spawner) {
    var database = PaymentsReport.database(spawner.system().settings().config());
    Behavior<Integer> viewer =
        Behaviors.receive(
            (context, paid) -> {
              node.trace().emit(BEGUN);
              context.spawn(PaymentsReport.create(node, database), "view");
              return Behaviors.same();
            });
    PaymentWriter.write(spawner.system(), node.id(), Integer.getInteger(PAYMENTS))
        .thenAccept(spawner.spawn(viewer, "viewer")::tell);
  }

  /**
   * Returns the total events per second that three such nodes applied to their views, from the
   * first start to the last completion.
   */
  static double perSecond(Path folder, int payments) throws IOException {
    var nodes = NodeSpec.several(3, "viewer");
    var flags = new ArrayList<>(Jvms.FLAGS);
    flags.add("-D" + PAYMENTS + "=" + payments);
    try (var jvms = Jvms.start(folder, ViewingNode.class, nodes, Map.of(), flags)) {
      jvms.until(
          "views of " + payments + " payments",
          LIMIT,
          () -> micros(jvms, BUILT).count() == nodes.size());
      long begun = micros(jvms, BEGUN).min().orElseThrow();
      long built = micros(jvms, BUILT).max().orElseThrow();
      return nodes.size() * payments * 1e6 / (built - begun);
    }
  }

  /** Returns the time of this trace event on each node where it has occurred. */
  private static LongStream micros(Jvms jvms, String what) {
    var events = jvms.world().nodes().stream().flatMap(node -> jvms.first(node, what).stream());
    return events.mapToLong(TraceEvent::atMicros);
  }
}
