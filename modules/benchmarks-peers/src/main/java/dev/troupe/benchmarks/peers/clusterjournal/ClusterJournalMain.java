package dev.troupe.benchmarks.peers.clusterjournal;

import dev.troupe.benchmarks.peers.journal.Load;
import dev.troupe.benchmarks.results.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the cluster's journal and PostgreSQL. They take short turns, so that a machine whose
 * speed changes is the same to all.
 */
public final class ClusterJournalMain {

  /** On two cores the compiler takes one of them for about so many. */
  private static final int WARMING_ROUNDS = 8;

  private static final int ROUNDS = 11;
  private static final int RESTARTS = 5;
  private static final List<String> TURNS =
      List.of("write 1", "write 16", "write 256", "create", "move");
  private static final String RECOVER = "recover";

  /**
   * @param figures of each turn, round by round
   */
  private record Journal(String title, Driven cluster, Map<String, List<Double>> figures) {

    Journal(String title, Driven cluster) {
      this(title, cluster, new LinkedHashMap<>());
    }

    void play(String turn) throws IOException {
      figures.computeIfAbsent(turn, first -> new ArrayList<>()).add(cluster.ask(turn));
    }
  }

  private static final class Table extends Results {

    private static final String HEAD =
        """
        # The cluster's journal beside PostgreSQL

        Written by `scripts/benchmark cluster-journal` on %s. Machine: %s when this began.

        Each journal has three nodes of a Pekko cluster, in a JVM of its own; the journals take turns of a few seconds. Actors on all
        nodes persist an event of 256 bytes, wait, and persist the next. *New*: %d actors are started, 64 at a time, and write %d events
        each. *Moved*: they recover on another node. *Restarted*: all of them recover after the nodes were started again; %d times.

        All nodes have `troupe-few-threads.conf`. Troupe has one group and three copies. PostgreSQL is used by `pekko-persistence-jdbc`,
        with 20 connections for each node and no snapshot store to ask. With its synchronous standby a confirmed event is on two
        disks, as with Troupe; alone it is on one.
        """;

    Table() {
      super(HEAD, ClusterFork.ENTITIES, Load.EVENTS, RESTARTS);
    }

    /** Medians; then the first journal's figures divided by the second's, round by round. */
    void section(String title, List<Journal> journals) {
      var ours = journals.getFirst().figures();
      line("");
      line("## " + title);
      line("");
      table(
          "| journal | events/s, 1 at a time | 16 | 256 | new | recoveries/s, moved |"
              + (ours.containsKey(RECOVER) ? " restarted |" : ""));
      for (Journal journal : journals) {
        row(
            journal.title(),
            journal.figures().values().stream().map(all -> format("%,.0f", median(all))));
      }
      var theirs = journals.get(1).figures();
      row(
          "the first to the second (least–most)",
          ours.keySet().stream().map(turn -> ratio(ours.get(turn), theirs.get(turn))));
    }

    private void row(String title, Stream<String> cells) {
      line("| %s | %s |", title, cells.collect(Collectors.joining(" | ")));
    }

    private static String ratio(List<Double> ours, List<Double> theirs) {
      var all =
          IntStream.range(0, ours.size())
              .mapToObj(i -> ours.get(i) / theirs.get(i))
              .sorted()
              .toList();
      return format(
          all.size() == 1 ? "%.2f" : "%.2f (%.2f–%.2f)",
          median(all),
          all.getFirst(),
          all.getLast());
    }

    private static double median(List<Double> all) {
      return all.stream().sorted().toList().get(all.size() / 2);
    }
  }

  private ClusterJournalMain() {}

  /** The file of the table, and a folder. */
  public static void main(String[] arguments) throws Exception {
    var table = new Table();
    try (var copied = new Postgres(true);
        var alone = new Postgres(false);
        var ours = cluster(arguments[1], Nodes.OURS);
        var onCopied = cluster(arguments[1], Nodes.database(copied.url()));
        var onAlone = cluster(arguments[1], Nodes.database(alone.url()))) {
      measure(
          List.of(
              new Journal("Troupe", ours),
              new Journal("PostgreSQL with a standby", onCopied),
              new Journal("PostgreSQL alone", onAlone)),
          table);
    }
    table.loadInTheEnd();
    table.write(Path.of(arguments[0]));
  }

  private static Driven cluster(String folder, String journal) throws IOException {
    return new Driven(List.of(), ClusterFork.class, folder, journal);
  }

  private static void measure(List<Journal> journals, Table table) throws IOException {
    for (Journal journal : journals) {
      journal.cluster().ask("start");
    }
    play("cold", 1, journals);
    table.section("The first round of a new JVM", journals);
    play("warming", WARMING_ROUNDS - 1, journals);
    play("warm", ROUNDS, journals);
    for (int restart = 1; restart <= RESTARTS; restart++) {
      System.err.printf("restart %d of %d%n", restart, RESTARTS);
      for (Journal journal : journals) {
        journal.cluster().ask("start");
        journal.play(RECOVER);
      }
    }
    table.section(
        "After %d rounds: medians of the next %d".formatted(WARMING_ROUNDS, ROUNDS), journals);
  }

  /** Each is the first in turn: what a journal puts off is done in the time of the next one. */
  private static void play(String phase, int rounds, List<Journal> journals) throws IOException {
    journals.forEach(journal -> journal.figures().clear());
    var order = new ArrayList<>(journals);
    for (int round = 1; round <= rounds; round++) {
      System.err.printf("%s: round %d of %d%n", phase, round, rounds);
      for (String turn : TURNS) {
        for (Journal journal : order) {
          journal.play(turn);
        }
      }
      Collections.rotate(order, 1);
    }
  }
}
