package dev.troupe.benchmarks.peers.clusterjournal;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.peers.journal.Load;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.clusterjournal.JournalNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/** One node in a {@link ChildJvm} JVM. Each of its entities writes one large event and stops. */
@SuppressWarnings("deprecation") // the released entry points must keep working
public final class LargeNode {

  static final int BYTES = 10_000;

  private LargeNode() {}

  /** Arguments: a folder, this node's name, all names, its port, and the first node's port. */
  public static void main(String[] arguments) {
    var system =
        Nodes.start(
            Nodes.OURS + "troupe.cluster-journal.nodes = [%s]".formatted(arguments[2]),
            Path.of(arguments[0]),
            arguments[1],
            Integer.parseInt(arguments[3]),
            Integer.parseInt(arguments[4]));
    ChildJvm.serve(words -> run(system, words));
  }

  private static double run(ActorSystem<?> system, String[] words) throws Exception {
    return switch (words[0]) {
      case "ready" -> Load.each(1, once -> Load.ready(List.of(system)));
      case "write" -> visit(system, words, "x".repeat(BYTES));
      case "recover" -> visit(system, words, "");
      case "replace" ->
          Load.each(
              1,
              once ->
                  JournalNodes.replace(system, words[1], words[2], Duration.ofMinutes(30))
                      .toCompletableFuture()
                      .get());
      case "memory" -> Usage.heapBytes() >> 20;
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  /** The arguments are the first entity, the end (exclusive) and the step. Returns seconds. */
  private static double visit(ActorSystem<?> system, String[] words, String event)
      throws Exception {
    int first = Integer.parseInt(words[1]);
    int step = Integer.parseInt(words[3]);
    int count = Math.ceilDiv(Integer.parseInt(words[2]) - first, step);
    return Load.each(count, i -> Load.once(system, "large-" + (first + i * step), event));
  }
}
