package com.example.conformance;

import dev.troupe.workload.Call;
import dev.troupe.workload.Run;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One use of patterns in {@link EveryPattern}, as their pages show it.
 *
 * @param patterns their names in the catalog
 * @param start returns the row's service on one node, unless that node does not offer it
 */
record Row(
    String name, List<String> patterns, Function<Host, Optional<Service>> start, Check check) {

  /**
   * @param request causes the effects of an id, which is unique
   * @param read returns what exists, given all ids that were requested
   */
  record Service(
      Function<String, CompletionStage<?>> request,
      Function<List<String>, CompletionStage<List<String>>> read) {

    /** Returns a service that only reports what its node knows. */
    static Service showing(Supplier<CompletionStage<List<String>>> view) {
      return new Service(id -> view.get(), ids -> view.get());
    }
  }

  interface Check {
    /**
     * Checks the row's requests against what its nodes have read.
     *
     * @param reads by node
     */
    void run(Run run, List<Call<String, Void>> requests, SortedMap<String, List<String>> reads);
  }

  /** The event by which {@link Life} records that the status has named a part as lost. */
  static final String LOSS_NAMED = "loss-named";

  /** Returns a row that all nodes serve, in which each id has one effect: itself. */
  static Row of(String name, Function<Host, Service> start, String... patterns) {
    return new Row(name, List.of(patterns), start.andThen(Optional::of), once(""));
  }

  Row checkedBy(Check other) {
    return new Row(name, patterns, start, other);
  }

  /** Returns a row that runs only on the nodes that a setting lists. */
  Row onlyOn(String setting) {
    return new Row(
        name, patterns, host -> host.isIn(setting) ? start.apply(host) : Optional.empty(), check);
  }

  /** Returns a row that may lose the earlier requests if the status names this part as lost. */
  Row storedIn(String part) {
    return checkedBy(
        (run, requests, reads) -> {
          long lostUntil =
              run.events(LOSS_NAMED).stream()
                  .filter(it -> it.text("part").equals(part))
                  .mapToLong(it -> it.atMicros() / 1000)
                  .max()
                  .orElse(0);
          check.run(
              run,
              requests.stream().filter(it -> it.start().toEpochMilli() >= lostUntil).toList(),
              reads);
        });
  }

  /**
   * Checks that each node sees all effects of an acknowledged request once, none of a rejected one,
   * and either of any other.
   *
   * @param steps what each effect appends to the id
   */
  static Check once(String... steps) {
    return (run, requests, reads) ->
        reads.forEach(
            (node, effects) -> {
              for (Call<String, Void> request : requests) {
                List<Integer> counts =
                    Stream.of(steps)
                        .map(it -> Collections.frequency(effects, request.argument() + it))
                        .toList();
                boolean isDone = counts.stream().allMatch(it -> it == 1);
                boolean isAbsent = counts.stream().allMatch(it -> it == 0);
                run.check(
                    switch (request.outcome()) {
                      case SUCCEEDED -> isDone;
                      case REJECTED -> isAbsent;
                      case UNKNOWN -> isDone || isAbsent;
                    },
                    "%s, and %s counts its effects as %s",
                    request,
                    node,
                    counts);
              }
            });
  }

  /** Checks that each node lists exactly the nodes that run this row. */
  static void listsTheNodes(
      Run run, List<Call<String, Void>> requests, SortedMap<String, List<String>> reads) {
    reads.forEach(
        (node, listed) ->
            run.check(
                new TreeSet<>(listed).equals(reads.keySet()),
                "%s lists %s, but %s are running",
                node,
                listed,
                reads.keySet()));
  }
}
