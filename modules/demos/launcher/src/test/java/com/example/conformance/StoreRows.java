package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.Bytes;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.replication.session.Session;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The rows of the leaderless store. */
final class StoreRows {
  static final String PART = "store";

  private StoreRows() {}

  static List<Row> all() {
    return Stream.of(
            Row.of("quorum", StoreRows::quorum, "Quorum Reads and Writes", "Version Vector"),
            Row.of("hints", StoreRows::hints, "Hinted Handoff"),
            Row.of("repair", StoreRows::repair, "Read Repair", "Anti-Entropy, Merkle Tree"),
            Row.of("session", StoreRows::session, "Session Guarantees"))
        .map(it -> it.storedIn(PART))
        .toList();
  }

  static ReplicatedStore<Ids> carts(ActorSystem<?> system) {
    return Replication.get(system).store("carts", Ids.class);
  }

  static Ids merge(List<Ids> siblings, String... more) {
    var stored = siblings.stream().flatMap(cart -> cart.all().stream());
    return new Ids(Stream.concat(stored, Stream.of(more)).distinct().sorted().toList());
  }

  private static CompletionStage<List<String>> items(ReplicatedStore<Ids> carts, String key) {
    return carts.get(key).thenApply(read -> merge(read.values()).all());
  }

  private static Row.Service quorum(Host host) {
    var carts = carts(host.system());
    return new Row.Service(
        id -> carts.update("ada", siblings -> merge(siblings, id)), ids -> items(carts, "ada"));
  }

  private static Row.Service hints(Host host) {
    var carts = carts(host.system());
    var one = carts.withLevel(Level.ONE);
    return new Row.Service(
        id ->
            one.get("bob")
                .thenCompose(
                    read -> carts.withLevel(Level.SLOPPY).put(read, merge(read.values(), id))),
        ids -> items(one, "bob"));
  }

  private static Row.Service repair(Host host) {
    var carts = carts(host.system());
    return new Row.Service(
        id -> carts.update("cy", siblings -> merge(siblings, id)),
        ids -> items(carts.withLevel(Level.ALL), "cy"));
  }

  /** Each request has a key of its own, which the audit reads without a session. */
  private static Row.Service session(Host host) {
    var store = Replication.get(host.system()).coordinator();
    var session = Session.parse("");
    Function<String, CompletionStage<String>> load =
        id ->
            host.<Store.Command, Store.GetReply>ask(store, to -> session.get(id, Level.ALL, to))
                .thenCompose(
                    it ->
                        it instanceof Store.Found found
                            ? completedStage(found.siblings().values().isEmpty() ? "" : id)
                            : failedStage(new TimeoutException(it.toString())));
    return new Row.Service(
        id ->
            host.<Store.Command, Store.PutReply>ask(
                    store, to -> session.put(id, Bytes.of(id), Level.QUORUM, to))
                .thenCompose(
                    it ->
                        it instanceof Store.Written
                            ? completedStage(id)
                            : failedStage(new TimeoutException(it.toString()))),
        ids -> Rows.each(ids, load));
  }
}
