package com.example;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Troupe;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * An actor on each node that fails where no stack trace has a line of it, and no client notices.
 * The setting {@code diary.mistake} says how. Since no reply says that it has begun to write, a
 * fault should wait for the trace event {@code stored}.
 */
final class Diary implements Workload<ActorRef<Integer>> {
  interface Entry {}

  record Stored(int turn) implements Entry, Wire {}

  record WithoutSerializer(int turn) implements Entry {}

  record Pages(int count) {}

  /** The JVM also omits the stack trace of an exception that it has thrown often. */
  private static final class WithoutStackTrace extends RuntimeException {
    WithoutStackTrace() {
      super("cannot continue this book", null, false, false);
    }
  }

  /** The journal runs this adapter, and not the actor. */
  public static final class Upcaster implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      throw new IllegalStateException("cannot upcast this entry");
    }
  }

  private Runnable onStored = () -> {};

  private final class Book extends EventSourcedBehavior<Integer, Entry, Pages> {
    private final String mistake;
    private boolean isRecovered;

    Book(String node, String mistake) {
      super(PersistenceId.ofUniqueId(node));
      this.mistake = mistake;
    }

    Book(String node, String mistake, BackoffSupervisorStrategy onFailure) {
      super(PersistenceId.ofUniqueId(node), onFailure);
      this.mistake = mistake;
    }

    @Override
    public Pages emptyState() {
      return new Pages(0);
    }

    @Override
    public CommandHandler<Integer, Entry, Pages> commandHandler() {
      return (pages, turn) ->
          Effect()
              .persist(mistake.equals("event") ? new WithoutSerializer(turn) : new Stored(turn))
              .thenRun(() -> onStored.run());
    }

    @Override
    public EventHandler<Pages, Entry> eventHandler() {
      if (mistake.equals("no-case")) {
        return newEventHandlerBuilder()
            .forState(pages -> isRecovered)
            .onAnyEvent((pages, entry) -> new Pages(pages.count + 1));
      }
      return (pages, entry) -> {
        if (mistake.equals("replay") && !isRecovered) {
          throw new IllegalStateException("cannot continue this book");
        }
        if (mistake.equals("stackless") && !isRecovered) {
          throw new WithoutStackTrace();
        }
        return new Pages(pages.count + 1);
      };
    }

    @Override
    public SignalHandler<Pages> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              RecoveryCompleted.instance(),
              pages -> {
                isRecovered = true;
                if (mistake.equals("sql") && pages.count > 0) {
                  throw new IllegalStateException(
                      new SQLException("cannot continue this book", "23505"));
                }
                if (mistake.equals("recovery") && pages.count > 0) {
                  throw new IllegalStateException("cannot continue this book");
                }
              })
          .build();
    }

    @Override
    public boolean shouldSnapshot(Pages pages, Entry entry, long sequenceNr) {
      return mistake.equals("snapshot");
    }
  }

  @Override
  public String configResource() {
    return "mirror.conf";
  }

  @Override
  public ActorRef<Integer> start(ActorContext<?> guardian) {
    var config = guardian.getSystem().settings().config();
    String mistake = config.getString("diary.mistake");
    onStored = () -> Troupe.get(guardian.getSystem()).node().trace().emit("stored");
    if (mistake.equals("watch")) {
      ActorRef<Void> pen = guardian.spawn(Behaviors.empty(), "pen");
      Behavior<Integer> watcher =
          Behaviors.receive(
              (context, turn) -> {
                context.watch(pen);
                return Behaviors.same();
              });
      guardian.stop(pen);
      return guardian.spawn(watcher, "watcher");
    }
    String node = config.getString("troupe.node-name");
    if (mistake.startsWith("classic")) {
      var classic = Props.create(ClassicBook.class, () -> new ClassicBook(node, mistake, onStored));
      return Adapter.toTyped(Adapter.actorOf(guardian, classic, "book"));
    }
    if (mistake.startsWith("backoff")) {
      var backoff =
          SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(2), 0);
      return guardian.spawn(new Book(node, mistake.replace("backoff-", ""), backoff), "book");
    }
    var book = new Book(node, mistake);
    if (mistake.equals("singleton")) {
      var singleton = SingletonActor.of(new Book("all", mistake), "book");
      return ClusterSingleton.get(guardian.getSystem()).init(singleton);
    }
    if (mistake.equals("singleton-parent")) {
      var singleton = SingletonActor.of(watching(new Book("all", mistake)), "shelf");
      return ClusterSingleton.get(guardian.getSystem()).init(singleton);
    }
    if (mistake.equals("parent")) {
      return guardian.spawn(watching(book), "shelf");
    }
    if (mistake.equals("watched-parent")) {
      Behavior<Integer> shelves = // Sharding supervises an entity in this way.
          Behaviors.supervise(watching(watching(book))).onFailure(SupervisorStrategy.stop());
      return guardian.spawn(restarting(shelves), "room");
    }
    if (mistake.equals("same-id")) {
      return guardian.spawn(restarting(new Book("all", mistake)), "shelf");
    }
    if (mistake.equals("sharded")) {
      return sharded(guardian);
    }
    if (List.of("recovery", "sql", "replay", "stackless", "no-case", "adapter").contains(mistake)) {
      return guardian.spawn(restarting(book), "shelf");
    }
    if (mistake.equals("none")) {
      guardian.classicActorContext().system().log().error(new IllegalStateException(), "handled");
      return guardian.spawn(restarting(book), "shelf");
    }
    return guardian.spawn(book, "book");
  }

  private ActorRef<Integer> sharded(ActorContext<?> guardian) {
    var key = EntityTypeKey.create(Integer.class, "book");
    var sharding = ClusterSharding.get(guardian.getSystem());
    sharding.init(Entity.of(key, it -> new Book(it.getEntityId(), "")));
    return guardian.spawn(
        Behaviors.receiveMessage(
            turn -> {
              sharding.entityRefFor(key, "book-" + turn % 6).tell(turn);
              return Behaviors.same();
            }),
        "library");
  }

  /** Stops with the book, because it does not handle its termination. */
  private static Behavior<Integer> watching(Behavior<Integer> book) {
    return Behaviors.setup(
        context -> {
          ActorRef<Integer> child = context.spawn(book, "book");
          context.watch(child);
          return Behaviors.receiveMessage(
              turn -> {
                child.tell(turn);
                return Behaviors.same();
              });
        });
  }

  /** Starts the book again whenever it has stopped. */
  private static Behavior<Integer> restarting(Behavior<Integer> book) {
    return Behaviors.setup(
        context -> {
          ActorRef<Integer> child = context.spawnAnonymous(book);
          context.watch(child);
          return Behaviors.receive(Integer.class)
              .onAnyMessage(
                  turn -> {
                    child.tell(turn);
                    return Behaviors.same();
                  })
              .onSignal(Terminated.class, stopped -> restarting(book))
              .build();
        });
  }

  @Override
  public void define(Plan<ActorRef<Integer>> plan) {
    var write =
        plan.operation(
            "write",
            Integer.class,
            (book, turn) -> {
              book.tell(turn);
              return CompletableFuture.completedFuture(turn);
            });
    plan.clients(client -> client.call(write, client.turn()));
    plan.expect("accepts", run -> run.check(!run.succeeded(write).isEmpty(), "no write"));
  }
}
