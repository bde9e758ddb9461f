package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** All rows of {@link EveryPattern}, and the patterns that have none. */
final class Rows {
  private static final String IN_RAFT = "every Raft group of the other rows uses it";
  private static final String IN_JOURNAL = "every node's journal uses it";

  static final Map<String, String> REASONS_FOR_NO_ROW =
      Map.of(
          "Lamport Clock", "it is a value, without actors, settings or storage",
          "Generation Clock", IN_RAFT,
          "Majority Quorum", IN_RAFT,
          "High-Water Mark", IN_RAFT,
          "Low-Water Mark", IN_RAFT,
          "Write-Ahead Log", IN_JOURNAL,
          "Segmented Log", IN_JOURNAL,
          "Partitioning", "its example is a value, and the store's rows use it");

  private Rows() {}

  static List<Row> all() {
    return Stream.of(
            MembershipRows.all(),
            ConsensusRows.all(),
            CoordinationRows.all(),
            StoreRows.all(),
            TransactionRows.all(),
            LocalRows.all())
        .flatMap(List::stream)
        .toList();
  }

  /** Reads one item after the other, and omits the empty results. */
  static CompletionStage<List<String>> each(
      List<String> items, Function<String, CompletionStage<String>> read) {
    CompletionStage<Ids> results = completedStage(Ids.NONE);
    for (String item : items) {
      results =
          results.thenCompose(
              earlier ->
                  read.apply(item).thenApply(it -> it.isEmpty() ? earlier : earlier.plus(it)));
    }
    return results.thenApply(Ids::all);
  }
}
