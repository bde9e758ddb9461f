package com.example.market;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The market's use of one extension. An instance lasts for the whole run, like a service outside
 * the cluster, so what it records survives the nodes.
 *
 * @param <H> the handle that a node has for it
 */
abstract class Part<H> {
  final Run run;
  final String name;
  private final Map<String, H> handles = new TreeMap<>();

  Part(Run run, String name) {
    this.run = run;
    this.name = name;
  }

  /** Runs in the guardian of each node. */
  abstract H start(Instance node);

  /** Makes a request, whose id is unique in the run. */
  void request(Instance node, H handle, long id) {}

  /** Checks the results while no traffic runs, and redrives what the manual says to. */
  abstract void audit();

  boolean runsOn(Instance node) {
    return true;
  }

  final void startOn(Instance node) {
    if (runsOn(node)) {
      handles.put(node.name(), start(node));
    }
  }

  final void requestOn(Instance node, long id) {
    if (runsOn(node)) {
      request(node, handles.get(node.name()), id);
    }
  }

  final Optional<H> handle(Instance node) {
    return Optional.ofNullable(handles.get(node.name()));
  }

  final List<String> nodes() {
    return run.sim.nodes().stream().map(Object::toString).filter(handles::containsKey).toList();
  }

  final <T> T ask(Function<H, CompletionStage<T>> request) {
    return ask("n1", request);
  }

  final <T> T ask(String node, Function<H, CompletionStage<T>> request) {
    return run.ask(node, name, system -> request.apply(handles.get(node)));
  }

  final void require(Promise promise, boolean holds, String format, Object... values) {
    if (!holds) {
      run.broken(promise, name, format.formatted(values));
    }
  }

  /** Checks the time since a valid item was accepted, in the stages without faults. */
  final void requirePrompt(long id, Duration accepted) {
    Duration time = run.sim.time().minus(accepted);
    if (run.isIn(Feature.CALM, Feature.POISON_ITEMS) && !run.downstream.wasPoisoned(id)) {
      require(Promise.GOOD_WORK_IS_PROMPT, time.toSeconds() < 15, "%d took %s", id, time);
    }
  }

  static <T> List<T> missing(Collection<T> expected, Collection<T> actual) {
    var present = Set.copyOf(actual);
    return expected.stream().filter(it -> !present.contains(it)).toList();
  }
}
