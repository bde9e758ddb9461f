package dev.troupe.consensus.extension;

import dev.troupe.consensus.replicatedlog.raft.LeaderToken;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.codec.Codecs;
import dev.troupe.core.extension.Troupe;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apiguardian.api.API;

/**
 * The Pekko extension for leader election and replicated state machines. Thread-safe.
 *
 * <p>Call its methods at startup on every voter, like {@code ClusterSharding.init}: a new group
 * starts once all its voters have done so. A second call with the same name starts nothing. A name
 * has 1 to 64 letters, digits or {@code -}.
 */
@API(status = API.Status.STABLE)
public final class Consensus implements Extension {

  private static final PerSystem<Consensus> INSTANCE = new PerSystem<>(Consensus::new);

  /** The groups of Troupe's other modules. Two members with one name would share a log. */
  static final String RESERVED = "coordination|transactions|cluster-journal-.*";

  private final ActorSystem<?> system;
  private final Troupe troupe;
  private final Tasks tasks;
  private final Map<String, Class<?>> kinds = new TreeMap<>();
  private final Map<String, RecordMachine<?>> machines = new TreeMap<>();

  private Consensus(ActorSystem<?> system) {
    this.system = system;
    this.troupe = Troupe.get(system);
    this.tasks = new Tasks(system, "consensus");
    CoordinatedShutdown.get(system)
        .addTask(CoordinatedShutdown.PhaseServiceStop(), "troupe-consensus", tasks::stopAll);
  }

  /** Returns the extension, and starts it on first use. */
  public static Consensus get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /**
   * Runs an actor while this node is the elected leader, which only a voter can be. The actor is
   * stopped when the leader's lease ends, and at shutdown before leadership is transferred. If it
   * fails, it is started again after one second. If it stops, it is started again in the next term.
   */
  public synchronized void runOnLeader(String name, Function<LeaderLease, Behavior<?>> work) {
    if (isStarted(name, LeaderLease.class)) {
      return;
    }
    var node = troupe.node();
    var group = new RaftGroup(system, node, name);
    if (RaftGroup.runsMember(system, group.settings())) {
      var token = new AtomicReference<>(LeaderToken.NONE);
      var runner =
          LeaderRunner.create(node.monotonic(), group.startElection(token::set), token::get, work);
      tasks.start(
          tasks.afterPause(runner, OwnThreads.DISPATCHER),
          OwnThreads.DISPATCHER,
          () -> CompletableFuture.completedFuture(null));
    }
    kinds.put(name, LeaderLease.class);
  }

  /**
   * Starts this node's replica of a state machine, or only a client if the node is not a voter.
   *
   * @param initial the state before the first command; it also supplies the top-level fields that a
   *     stored state lacks
   * @param requests all commands and queries. Nodes identify them by their simple names
   * @throws IllegalArgumentException if the name is in use for something else, two requests have
   *     the same simple name, or Jackson cannot write and read the state
   */
  @SafeVarargs
  @SuppressWarnings({"unchecked", "varargs"}) // isStarted has compared the class of the state
  public final synchronized <S extends Record> RecordMachine<S> stateMachine(
      String name, S initial, Class<? extends RecordMachine.Request<S, ?>>... requests) {
    if (!isStarted(name, initial.getClass())) {
      var codec =
          new RecordCodec<>(new RecordTypes<>(Codecs.get(system), initial, List.of(requests)));
      var group = new RaftGroup(system, troupe.node(), name);
      var client =
          RaftGroup.start(system, new StateGroup<>(name, new RecordState<>(initial), codec));
      machines.put(name, new RecordMachine<>(group, client, codec));
      kinds.put(name, initial.getClass());
    }
    return (RecordMachine<S>) machines.get(name);
  }

  private boolean isStarted(String name, Class<?> kind) {
    if (name.matches(RESERVED) || kinds.getOrDefault(name, kind) != kind) {
      throw new IllegalArgumentException(
          "the group name '%s' is in use for something else: choose another".formatted(name));
    }
    return kinds.containsKey(name);
  }
}
