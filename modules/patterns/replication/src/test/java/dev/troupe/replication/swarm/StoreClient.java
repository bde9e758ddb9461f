package dev.troupe.replication.swarm;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.session.Session;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.swarm.StoreModel.Write;
import dev.troupe.simulation.Simulation;
import dev.troupe.text.Texts;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/** Reads, writes and deletes at random nodes, one request at a time, with or without a session. */
final class StoreClient {

  private static final Duration TIMEOUT = Duration.ofMillis(1500);

  /** What this client has seen of one key. */
  private static final class Known {
    VersionVector context = VersionVector.EMPTY;
    final Set<Write> read = new LinkedHashSet<>();
    final Set<Write> own = new LinkedHashSet<>();
  }

  /**
   * @param sizes of values, in bytes
   */
  record Workload(
      List<String> keys,
      List<Level> levels,
      List<Integer> sizes,
      boolean deletes,
      boolean usesSession) {}

  private final Simulation sim;
  private final StoreCluster cluster;
  private final StoreModel model;
  private final Workload workload;
  private final RandomGenerator random;
  private final Map<String, Known> known = new TreeMap<>();
  private String session = "";
  private long current;
  private boolean isStopped;

  StoreClient(
      Simulation sim,
      StoreCluster cluster,
      StoreModel model,
      Workload workload,
      RandomGenerator random) {
    this.sim = sim;
    this.cluster = cluster;
    this.model = model;
    this.workload = workload;
    this.random = random;
  }

  void stop() {
    isStopped = true;
  }

  /** Sends the next request. */
  void next() {
    if (isStopped) {
      return;
    }

    String key = oneOf(workload.keys());
    Known seen = known.computeIfAbsent(key, any -> new Known());
    int kind = random.nextInt(10);
    if (kind < 4) {
      read(key, seen, oneOf(workload.levels()));
    } else {
      boolean isDelete = workload.deletes() && kind > 7;
      var value =
          isDelete ? Optional.<Bytes>empty() : Optional.of(model.newValue(oneOf(workload.sizes())));
      write(model.begin(key, value, oneOf(workload.levels())), seen);
    }
  }

  private void read(String key, Known seen, Level level) {
    var required = new ArrayList<Write>();
    if (level.compareTo(Level.QUORUM) >= 0) {
      required.addAll(model.acknowledged(key, Level.QUORUM));
    }
    request(
        key,
        to ->
            workload.usesSession()
                ? Session.parse(session).get(key, level, to.narrow())
                : new Store.Get(key, level, to.narrow()),
        reply -> {
          if (reply instanceof Store.Found found) {
            if (workload.usesSession() && !cluster.hasLostData()) {
              required.addAll(seen.own);
              required.addAll(seen.read);
            }
            if (!cluster.mayBeRolledBack()) {
              model.checkNotLost(found, required);
              model.checkNotStale(found, required, !cluster.hasLostData());
            }
            seen.read.addAll(model.identify(found));
            seen.context = seen.context.join(found.siblings().context());
          }
        });
  }

  private void write(Write write, Known seen) {
    write.context = seen.context;
    write.read.addAll(seen.read);
    write.own.addAll(seen.own);
    request(
        write.key,
        to -> command(write, to.narrow()),
        reply -> {
          model.end(write, reply);
          if (write.acknowledged && workload.usesSession()) {
            seen.own.add(write);
          }
        });
  }

  private Store.Command command(Write write, ActorRef<Store.PutReply> to) {
    if (workload.usesSession()) {
      var parsed = Session.parse(session);
      return write.value.isPresent()
          ? parsed.put(write.key, write.value.get(), write.level, to)
          : parsed.delete(write.key, write.level, to);
    }
    return write.value.isPresent()
        ? new Store.Put(write.key, write.value.get(), write.context, write.level, to)
        : new Store.Delete(write.key, write.context, write.level, to);
  }

  /** A reply that arrives after the timeout is ignored, as a real client would never see it. */
  private void request(
      String key,
      Function<ActorRef<Store.Reply>, Store.Command> command,
      Consumer<Store.Reply> onReply) {
    long number = ++current;
    Consumer<Runnable> finish =
        action -> {
          if (current == number) {
            current++;
            action.run();
            cluster.later(Duration.ofMillis(random.nextInt(250)), this::next);
          }
        };
    sim.after(TIMEOUT, () -> finish.accept(() -> {}));
    NodeId coordinator = oneOf(cluster.running());
    // A key with a lone surrogate cannot be serialized, so only a local caller can pass one.
    NodeId from = Texts.fault(key).isPresent() ? coordinator : StoreCluster.CLIENT;
    cluster.send(
        from,
        coordinator,
        Store.KEY,
        command,
        reply ->
            finish.accept(
                () -> {
                  sim.reached(reply.getClass().getSimpleName());
                  onReply.accept(reply);
                  if (workload.usesSession()) {
                    session = Session.parse(session).after(reply).text();
                  }
                }));
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
