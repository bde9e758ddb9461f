package dev.troupe.benchmarks.peers.clusterjournal;

import dev.troupe.benchmarks.log.Loopback;
import dev.troupe.benchmarks.results.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;

/** Fills a journal with far more than its nodes' memory holds, replaces a node, and reads it. */
public final class LargeMain {

  private static final String HEAP = "256m";
  private static final List<String> FLAGS =
      List.of("-Xms" + HEAP, "-Xmx" + HEAP, "-XX:+ExitOnOutOfMemoryError");

  /** Progress is told so many times. */
  private static final int STEPS = 20;

  /**
   * Between two thousands of entities that write while a node is replaced: the disk must hold all.
   */
  private static final Duration REST = Duration.ofSeconds(3);

  /** One in so many is recovered. */
  private static final int SAMPLE = 10;

  private static final class Table extends Results {
    private static final String HEAD =
        """
        # The cluster's journal with more than memory holds

        Written by `scripts/benchmark large-journal` on %s. Machine: %s when this began.

        Three JVMs with `-Xmx%s` each, on one disk; one group, `troupe-few-threads.conf`. Each actor is started, writes an event of
        %d bytes and is stopped, 64 at a time on a node. An actor that fails, or recovers without its event, ends the run. One run.
        """;

    Table() {
      super(HEAD, HEAP, LargeNode.BYTES);
      line("");
      table("| step | seconds | most heap in use after a collection |");
    }
  }

  private final Table table = new Table();
  private final List<Integer> ports = Loopback.freePorts(4);
  private final List<Driven> nodes = new ArrayList<>();
  private final Path folder;
  private final int entities;

  private LargeMain(Path folder, int entities) throws IOException {
    this.folder = folder;
    this.entities = entities;
  }

  /** The file of the table, a folder, and how many entities. */
  public static void main(String[] arguments) throws Exception {
    var run = new LargeMain(Path.of(arguments[1]), Integer.parseInt(arguments[2]));
    try {
      run.fill();
      run.replace();
      run.recover();
    } finally {
      run.nodes.forEach(Driven::kill);
    }
    run.table.write(Path.of(arguments[0]));
  }

  private void start(int node, String all) throws IOException {
    nodes.add(
        new Driven(
            FLAGS, LargeNode.class, folder, "n" + node, all, ports.get(node), ports.getFirst()));
  }

  private void fill() throws IOException {
    for (int node = 0; node < 3; node++) {
      start(node, "n0,n1,n2");
    }
    for (Driven node : nodes) {
      node.ask("ready");
    }
    row("%,d actors write".formatted(entities), visit("write", 1));
  }

  private void replace() throws Exception {
    nodes.removeLast().kill();
    start(3, "n0,n1,n3");
    var replaced = new FutureTask<>(() -> nodes.getFirst().ask("replace n2 n3"));
    var copying = Thread.startVirtualThread(replaced);
    int more = 0;
    for (; !copying.join(REST); more += 1000) {
      nodes.get(1).ask("write %d %d 1".formatted(entities + more, entities + more + 1000));
      System.err.printf("the new node copies; %,d more have written%n", more + 1000);
    }
    row(
        "a node is killed, and an empty one takes its place, while %,d more write".formatted(more),
        replaced.get());
  }

  private void recover() throws IOException {
    nodes.remove(1).kill();
    row(
        "another one is killed, and one actor in %d recovers on the two that are left"
            .formatted(SAMPLE),
        visit("recover", SAMPLE));
  }

  /** Each node has its share; returns seconds. */
  private double visit(String command, int every) throws IOException {
    double seconds = 0;
    for (long step = 0; step < STEPS; step++) {
      long first = entities * step / STEPS;
      long end = entities * (step + 1) / STEPS;
      seconds +=
          most(
              node ->
                  "%s %d %d %d"
                      .formatted(command, first + node * every, end, nodes.size() * every));
      System.err.printf("%s: at %,d after %.0f s%n", command, end, seconds);
    }
    return seconds;
  }

  /** Tells all nodes at once; returns the largest answer. */
  private double most(IntFunction<String> command) throws IOException {
    for (int node = 0; node < nodes.size(); node++) {
      nodes.get(node).tell(command.apply(node));
    }
    double most = 0;
    for (Driven node : nodes) {
      most = Math.max(most, node.answer());
    }
    return most;
  }

  private void row(String what, double seconds) throws IOException {
    table.line("| %s | %.0f | %.0f MB |", what, seconds, most(node -> "memory"));
  }
}
