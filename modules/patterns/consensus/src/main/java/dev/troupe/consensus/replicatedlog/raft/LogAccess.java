package dev.troupe.consensus.replicatedlog.raft;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.replicatedlog.Internal;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.Taken;
import dev.troupe.consensus.replicatedlog.Transcript;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** What a backup or a restore needs from a member on this node. Thread-safe. */
@API(status = API.Status.INTERNAL)
public record LogAccess(ActorSystem<?> system, ActorRef<ReplicatedLog.Command> member) {

  /** A function that the member calls with its protocol state and the time. */
  public record Run(BiConsumer<ReplicatedLogState, Long> function) implements Internal.Access {}

  /** A query that the member answers by itself. */
  static final Bytes BARRIER = Bytes.of("\0troupe.replicated-log.barrier");

  /** Stands for the backup among the members that need entries. */
  static final NodeId BACKUP = new NodeId("troupe-continuous-backup");

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_HOLD = Duration.ofMillis(500);
  private static final int BATCH_BYTES = 1 << 20;

  /**
   * The state after the last applied entry. Use it only within the function that receives it.
   *
   * @param capture captures the state, and returns what serializes it on any thread
   */
  public record Applied(
      long index,
      long term,
      int featureLevel,
      StateMachine machine,
      Supplier<Callable<byte[]>> capture) {}

  /** The member no longer has the requested entries, or has others. */
  public static final class EntriesGoneException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final String group;

    public EntriesGoneException(String group) {
      super("the log of " + group + " does not reach back to the last increment");
      this.group = group;
    }

    public String group() {
      return group;
    }
  }

  /** How far a member is with its {@link Seed}. */
  public enum Seeding {
    WAITING,
    /** It is the leader, and needs the seed. */
    READY,
    DONE
  }

  /** Finds this node's member. The first call may only start its discovery, and fail. */
  public static CompletionStage<LogAccess> of(
      ActorSystem<?> system, NodeContext node, String group) {
    return node.discovery()
        .peers(ReplicatedLog.key(group))
        .find(node.id())
        .map(it -> completedStage(new LogAccess(system, it)))
        .orElseGet(() -> failedStage(new UnavailableException("its member is not running")));
  }

  /**
   * Reads the state linearizably.
   *
   * @param holds whether a leader then commits nothing until the next call, for half a second at
   *     most. It keeps replicating
   */
  public <T> CompletionStage<T> read(boolean holds, Function<Applied, T> reader) {
    return ask(replyTo -> new ReplicatedLog.Read(0, ReadPolicy.LINEARIZABLE, BARRIER, replyTo))
        .thenCompose(
            barrier ->
                call(
                    (state, now) -> {
                      T result = reader.apply(applied(state.server()));
                      state.holdCommits(holds, now);
                      if (holds) {
                        var release = new Run((later, time) -> later.holdCommits(false, time));
                        OwnThreads.schedule(system, MAX_HOLD, () -> member.tell(release));
                      }
                      return result;
                    }));
  }

  private static Applied applied(Server server) {
    long index = server.machine.applied();
    long term = server.log.term(index);
    Members members = server.log.membersAt(index);
    return new Applied(
        index,
        term,
        members.featureLevel(),
        server.machine.user,
        () -> {
          var taken = new Taken(index, term, members, server.machine.image());
          return () -> new Transcript(Optional.of(taken.whole()), List.of()).bytes();
        });
  }

  /**
   * Returns some of the committed entries after the one with this index and term.
   *
   * @return fails with {@link EntriesGoneException} if the member has none
   */
  public CompletionStage<List<Entry>> entriesAfter(long index, long term, long upTo) {
    return call((state, now) -> entriesAfter(state.server(), index, term, upTo))
        .thenCompose(it -> it);
  }

  private CompletionStage<List<Entry>> entriesAfter(
      Server server, long index, long term, long upTo) {
    Log log = server.log;
    if (upTo <= index || upTo > server.commit() || index >= log.base() && !log.has(index, term)) {
      throw new EntriesGoneException(server.group);
    } else if (index >= log.base()) {
      return completedStage(
          log.from(index + 1, (int) Math.min(upTo - index, BATCH_BYTES), BATCH_BYTES));
    }
    var range = new Effect.Load(BACKUP, index + 1, Math.min(upTo, log.base()));
    return Asks.get(system)
        .<ReplicatedLog.Command, Internal.Loaded>ask(
            member, replyTo -> new Internal.Load(range, replyTo), TIMEOUT)
        .thenApply(
            page -> {
              if (page.entries().isEmpty() || page.previousTerm() != term) {
                throw new EntriesGoneException(server.group);
              }
              return page.entries();
            });
  }

  /** On a leader, makes all members keep the later entries, as they do for a lagging member. */
  public void keepAfter(long index) {
    member.tell(
        new Run(
            (state, now) -> {
              var needed = new TreeMap<>(state.server().needed());
              needed.put(BACKUP, index + 1);
              state.server().needed(needed);
            }));
  }

  /**
   * Tells the member that a backup was restored.
   *
   * @param firstToken its terms continue from here; at least 2^50
   */
  public CompletionStage<Seeding> restored(long firstToken) {
    return call(
        (state, now) -> {
          Server server = state.server();
          state.raiseTerm(firstToken + server.incarnation().firstTerm(), now);
          if (server.machine.isSeeded()) {
            return Seeding.DONE;
          }
          return state.role() instanceof Leading ? Seeding.READY : Seeding.WAITING;
        });
  }

  /**
   * Commits a part of the seed. They are numbered from 1, and the last one is empty. Idempotent.
   */
  public CompletionStage<Reply> seed(long number, byte[] part) {
    return ask(
        replyTo -> new ReplicatedLog.Propose(Seed.SESSION, number, new Bytes(part), replyTo));
  }

  private CompletionStage<Reply> ask(Function<ActorRef<Reply>, ReplicatedLog.Command> request) {
    return Asks.get(system)
        .ask(member, request, TIMEOUT)
        .thenApply(
            reply -> {
              if (reply instanceof ReplicatedLog.Value || reply instanceof ReplicatedLog.Applied) {
                return reply;
              }
              throw new UnavailableException(GroupErrors.reason(reply));
            });
  }

  /** Runs a function on the member's thread. Its exception fails only the result. */
  private <T> CompletionStage<T> call(BiFunction<ReplicatedLogState, Long, T> function) {
    Function<ActorRef<CompletionStage<T>>, ReplicatedLog.Command> run =
        to ->
            new Run(
                (state, now) ->
                    to.tell(completedStage(state).thenApply(it -> function.apply(it, now))));
    return Asks.get(system).ask(member, run, TIMEOUT).thenCompose(result -> result);
  }
}
