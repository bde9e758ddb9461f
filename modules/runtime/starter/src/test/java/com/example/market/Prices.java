package com.example.market;

import com.example.market.Downstream.Site;
import dev.troupe.coordination.extension.KeyValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Keys: one that all nodes update and watch, and short-lived ones. */
final class Prices extends Part<KeyValues<Prices.History>> {
  private static final String KEY = "prices/history";

  record History(List<Long> ids) {}

  private static final History EMPTY = new History(List.of());

  private final Calls updates = new Calls(run, "update");
  private final Calls drafts = new Calls(run, "put");
  private final Map<String, History> watched = new TreeMap<>();

  Prices(Run run) {
    super(run, "keys");
  }

  @Override
  KeyValues<History> start(Instance node) {
    var keys = node.coordination().keys(History.class);
    watched.remove(node.name());
    keys.watch("prices/")
        .runForeach(
            all -> watched.put(node.name(), all.getOrDefault("history", EMPTY)), node.system());
    return keys;
  }

  @Override
  void request(Instance node, KeyValues<History> keys, long id) {
    if (id % 2 == 0) {
      drafts.track(node, id, draft(node, node.code(), id));
    } else {
      updates.track(
          node,
          id,
          keys.update(
              KEY,
              old ->
                  run.downstream.compute(
                      node,
                      Site.UPDATE,
                      id,
                      () -> new History(Immutables.plus(old.orElse(EMPTY).ids, id)))));
    }
  }

  private <O extends Code.Identified> CompletionStage<Void> draft(
      Instance node, Code<O, ?, ?> code, long id) {
    var keys = node.coordination().keys(code.orderType());
    String key = "drafts/" + id;
    O order = code.order(id, run.padding());
    return keys.put(key, order)
        .thenCompose(written -> keys.get(key))
        .thenCompose(
            read -> {
              require(
                  Promise.READS_ARE_CURRENT,
                  read.value().equals(Optional.of(order))
                      || run.isIn(Feature.RESTORE, Feature.LOST_QUORUM),
                  "read %s",
                  read);
              return keys.compareAndSet(read, order)
                  .thenCompose(first -> keys.compareAndSet(read, order));
            })
        .thenCompose(
            second -> {
              require(Promise.APPLIED_ONCE, !second, "a stale revision of %s was accepted", key);
              return keys.delete(key);
            })
        .thenCompose(deleted -> keys.get(key))
        .thenAccept(
            read ->
                require(
                    Promise.REQUESTS_TAKE_EFFECT,
                    read.value().isEmpty() || run.isIn(Feature.RESTORE, Feature.LOST_QUORUM),
                    "%s was deleted",
                    read));
  }

  @Override
  void audit() {
    History stored = ask(it -> it.get(KEY)).value().orElse(EMPTY);
    updates.compareWith(stored.ids);
    run.await(
        Promise.WORK_ENDS,
        "watches",
        () -> nodes().stream().filter(it -> !stored.equals(watched.get(it))).toList());
  }
}
