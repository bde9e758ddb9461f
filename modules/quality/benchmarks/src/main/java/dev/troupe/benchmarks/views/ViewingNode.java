package dev.troupe.benchmarks.views;

import static dev.troupe.harness.support.Tooling.JSON;

import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.benchmarks.views.PaymentWriter.Pay;
import dev.troupe.core.node.NodeContext;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.node.NodeMain;
import dev.troupe.node.Roles;
import dev.troupe.node.orders.report.PaymentsReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorRef;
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
    NodeMain.run(
        arguments,
        Roles.standard()
            .with(
                "viewer",
                (id, config) -> {
                  var database = PaymentsReport.database(config).orElseThrow();
                  return (node, spawner) -> spawner.spawn(viewer(node, database), "viewer");
                }));
  }

  private static Behavior<Integer> viewer(NodeContext node, DataSource database) {
    return Behaviors.setup(
        context -> {
          ActorRef<Pay> till = context.spawn(new PaymentWriter(node.id()), "till");
          context.getSelf().tell(0);
          return Behaviors.receiveMessage(
              paid -> {
                if (paid < Integer.getInteger(PAYMENTS)) {
                  var done = new CompletableFuture<Integer>();
                  context.pipeToSelf(done, (all, failure) -> all);
                  till.tell(new Pay(paid, done));
                } else {
                  node.trace().emit(BEGUN);
                  context.spawn(PaymentsReport.create(node, Optional.of(database)), "view");
                }
                return Behaviors.same();
              });
        });
  }

  /**
   * Returns the total events per second that three such nodes applied to their views, from the
   * first start to the last completion.
   */
  static double perSecond(Path folder, int payments) {
    var nodes = NodeSpec.several(3, "viewer");
    var flags = new ArrayList<>(Jvms.FLAGS);
    flags.add("-D" + PAYMENTS + "=" + payments);
    try (var jvms = Jvms.start(folder, ViewingNode.class, nodes, Map.of(), flags)) {
      var traces =
          nodes.stream().map(node -> folder.resolve(node.id()).resolve("trace.jsonl")).toList();
      jvms.until(
          "views of " + payments + " payments",
          LIMIT,
          () -> traces.stream().allMatch(trace -> at(trace, BUILT) > 0));
      long begun = traces.stream().mapToLong(trace -> at(trace, BEGUN)).min().orElseThrow();
      long built = traces.stream().mapToLong(trace -> at(trace, BUILT)).max().orElseThrow();
      return nodes.size() * payments * 1e6 / (built - begun);
    }
  }

  /** Returns the time of this trace event in microseconds, or 0 if it has not occurred. */
  private static long at(Path trace, String what) {
    try {
      for (String line : Files.readAllLines(trace)) {
        if (line.contains('"' + what + '"')) {
          return JSON.readTree(line).get("at").longValue();
        }
      }
      return 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
