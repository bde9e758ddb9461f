package com.example.conformance;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.workload.Plan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.stream.javadsl.Sink;

/** The operations with which {@link Life} operates and inspects a node. No client calls them. */
final class Operator {

  record Status(int toleratedFailures, List<String> problems, List<String> notices) {
    boolean hasProblemWith(String word) {
      return problems.stream().anyMatch(it -> mentions(it, word));
    }

    boolean namesLossOf(String part) {
      return notices.stream()
          .anyMatch(it -> it.startsWith("the restore omitted") && mentions(it, part));
    }

    private static boolean mentions(String text, String word) {
      return text.matches("(?s).*\\b%s\\b.*".formatted(word));
    }
  }

  record Replacement(String gone, String successor) {}

  /**
   * What must not grow with the number of deploys.
   *
   * @param contextNames of a key that is written once between two restarts
   */
  record Footprint(int contextNames, List<String> persistenceIds) {}

  private Operator() {}

  static void define(Plan<EveryPattern.Node> plan) {
    plan.query("status", Status.class, node -> status(admin(node)));
    plan.operation("backup", String.class, String.class, (node, it) -> backup(admin(node), it));
    plan.operation("promote", String.class, (node, _) -> admin(node).promote());
    plan.operation(
        "replace",
        Replacement.class,
        (node, it) -> admin(node).replace(it.gone(), it.successor(), Duration.ofSeconds(60)));
    plan.operation(
        "write-rare-key",
        String.class,
        (node, id) -> StoreRows.carts(node.system()).update("rare", old -> Ids.NONE.plus(id)));
    plan.query("footprint", Footprint.class, node -> footprint(node.system()));
  }

  private static JournalAdmin admin(EveryPattern.Node node) {
    return JournalAdmin.get(node.system());
  }

  private static CompletionStage<Status> status(JournalAdmin admin) {
    return admin
        .status()
        .thenCombine(
            admin.notices(),
            (status, notices) ->
                new Status(status.toleratedFailures(), status.problems(), notices));
  }

  /** Returns the time of the backup. */
  private static CompletionStage<String> backup(JournalAdmin admin, String file) {
    return admin
        .backup(Path.of(file))
        .thenCompose(written -> admin.backupCoverage(Path.of(file)))
        .thenApply(it -> it.periods().getLast().until());
  }

  private static CompletionStage<Footprint> footprint(ActorSystem<?> system) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(CurrentPersistenceIdsQuery.class, "troupe.cluster-read-journal")
        .currentPersistenceIds()
        .runWith(Sink.seq(), system)
        .thenCombine(
            StoreRows.carts(system).get("rare"),
            (ids, rare) ->
                new Footprint(rare.context().counters().size(), ids.stream().sorted().toList()));
  }
}
