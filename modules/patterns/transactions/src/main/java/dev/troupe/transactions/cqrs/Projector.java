package dev.troupe.transactions.cqrs;

import dev.troupe.core.node.NodeContext;
import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.cqrs.Generation.State;
import dev.troupe.transactions.offsets.Cursor;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * Feeds events to the generations of a view. All its state is in the database: after a rebuild
 * request, a failure or a finished build, it reads the generations again and starts a stream for
 * each that has none.
 */
final class Projector extends AbstractBehavior<Projector.Message> {

  sealed interface Message {}

  /** A request to rebuild the view. */
  record Rebuild(boolean isReset, CompletableFuture<Done> begun) implements Message {}

  private enum Next implements Message {
    LOOK,
    RELEASE
  }

  private record Looked(
      List<Generation> generations, List<Rebuild> orders, Optional<Throwable> failure)
      implements Message {}

  /** The stream of a generation has stopped, because its build finished or something failed. */
  private record Ended(
      int generation, SharedKillSwitch feed, Optional<State> state, Optional<Throwable> failure)
      implements Message {}

  private final NodeContext node;
  private final CqrsSettings settings;
  private final Generations database;
  private final SortedMap<Integer, Projection> versions;
  private final Blocking blocking;
  private final TimerScheduler<Message> timers;
  private final Materializer materializer;
  private final ReadJournal journal;

  /** The running streams, by generation number. */
  private final SortedMap<Integer, SharedKillSwitch> feeds = new TreeMap<>();

  private List<Rebuild> orders = new ArrayList<>();
  private Optional<Generation> serving = Optional.empty();
  private boolean isLooking;
  private boolean looksAgain;

  static Behavior<Message> create(
      NodeContext node,
      CqrsSettings settings,
      Generations database,
      SortedMap<Integer, Projection> versions,
      Blocking blocking) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new Projector(context, timers, node, settings, database, versions, blocking)
                        .look()));
  }

  private Projector(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      NodeContext node,
      CqrsSettings settings,
      Generations database,
      SortedMap<Integer, Projection> versions,
      Blocking blocking) {
    super(context);
    this.node = node;
    this.settings = settings;
    this.database = database;
    this.versions = versions;
    this.blocking = blocking;
    this.timers = timers;
    ActorSystem<?> system = context.getSystem();
    // Resolved here, because its first use waits for an actor, which a callback must not do.
    this.materializer = SystemMaterializer.get(system).materializer();
    this.journal =
        PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, settings.readJournal());
    timers.startTimerWithFixedDelay(Next.RELEASE, Cursor.RELEASE_INTERVAL);
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Next.LOOK, this::look)
        .onMessageEquals(Next.RELEASE, this::releaseIfCaughtUp)
        .onMessage(Rebuild.class, this::order)
        .onMessage(Looked.class, this::feed)
        .onMessage(Ended.class, this::ended)
        .onSignal(
            PostStop.class,
            stopped -> {
              stop();
              return this;
            })
        .build();
  }

  private Projector order(Rebuild order) {
    orders.add(order);
    return look();
  }

  /** Runs one at a time, or two calls could create generations with the same number. */
  private Projector look() {
    looksAgain = isLooking;
    if (!isLooking) {
      isLooking = true;
      var now = orders;
      orders = new ArrayList<>();
      getContext()
          .pipeToSelf(
              blocking.call(() -> prepare(now)).thenCompose(this::withoutReplaced),
              (found, failure) -> new Looked(found, now, Optional.ofNullable(failure)));
    }
    return this;
  }

  private List<Generation> prepare(List<Rebuild> requests) throws SQLException {
    if (requests.stream().anyMatch(Rebuild::isReset)) {
      database.reset();
    }
    return database.prepare(!requests.isEmpty());
  }

  /**
   * Unregisters the generations that no longer read from the journal, and deletes the replaced
   * ones.
   */
  private CompletionStage<List<Generation>> withoutReplaced(List<Generation> all) {
    CompletionStage<?> done = CompletableFuture.completedStage(all);
    for (Generation it : all) {
      if (it.state() == State.INCOMPLETE || it.state() == State.REPLACED) {
        done = done.thenCompose(before -> forget(it));
      }
      if (it.state() == State.REPLACED) {
        done = done.thenCompose(forgotten -> blocking.call(() -> database.drop(it)));
      }
    }
    return done.thenApply(last -> all.stream().filter(it -> it.state() != State.REPLACED).toList());
  }

  private Projector feed(Looked looked) {
    isLooking = false;
    if (looked.failure().isPresent()) {
      orders.addAll(looked.orders());
      return pause(looked.failure().get());
    }
    looked.orders().forEach(order -> order.begun().complete(Done.getInstance()));
    if (looksAgain) {
      return look();
    }
    var all = looked.generations();
    serving = all.stream().filter(it -> it.state() == State.SERVING).findFirst();
    for (Generation it : all) {
      if (versions.containsKey(it.version())
          && it.state() != State.INCOMPLETE
          && !feeds.containsKey(it.number())) {
        var feed = KillSwitches.shared(it.schema());
        feeds.put(it.number(), feed);
        getContext()
            .pipeToSelf(
                it.state() == State.SERVING ? follow(it, feed) : build(it, serving, feed),
                (now, failure) ->
                    new Ended(
                        it.number(),
                        feed,
                        Optional.ofNullable(now).map(Generation::state),
                        Optional.ofNullable(failure)));
      }
    }
    return this;
  }

  private Projector ended(Ended ended) {
    if (!feeds.remove(ended.generation(), ended.feed())) {
      return this; // this actor stopped the stream itself
    }
    if (ended.failure().isPresent()) {
      return pause(ended.failure().get());
    }
    switch (ended.state().orElseThrow()) {
      case SERVING -> stop(); // it has replaced all others
      case INCOMPLETE ->
          getContext()
              .getLog()
              .error(
                  "generation {} does not take over: the journal no longer has all events that the serving generation has applied. To accept that, call ReadModel.reset",
                  ended.generation());
      default -> {} // it has more to read
    }
    return look();
  }

  private void stop() {
    feeds.forEach(
        (number, feed) -> feed.abort(new CancellationException("the stream was stopped")));
    feeds.clear();
  }

  private Projector pause(Throwable failure) {
    getContext()
        .getLog()
        .warn(
            "a view is paused after a failure, and retries in {}: {}{}",
            settings.pause(),
            Guard.cause(failure).toString(),
            Guard.cause(failure) instanceof IllegalArgumentException
                ? ". If the journal rejects the view's offset, call ReadModel.reset"
                : "");
    timers.startSingleTimer(Next.LOOK, settings.pause());
    return this;
  }

  /**
   * Applies the events that are stored now. The generation then takes over, or has more to read.
   */
  private CompletionStage<Generation> build(
      Generation it, Optional<Generation> serving, SharedKillSwitch until) {
    return follow(report("view-building", it), until)
        .thenCompose(built -> blocking.call(() -> database.takeOver(built, serving)))
        .thenApply(
            now ->
                switch (now.state()) {
                  case SERVING -> report("view-built", now);
                  case INCOMPLETE -> report("view-incomplete", now);
                  default -> now;
                });
  }

  /** Applies the events after the cursor, in batches of those that arrived meanwhile. */
  private CompletionStage<Generation> follow(Generation it, SharedKillSwitch until) {
    var projection = versions.get(it.version());
    var events = projection.events();
    return blocking
        .call(() -> database.cursor(it))
        .thenCompose(cursor -> release(it, cursor.resumeAfter()).thenApply(done -> cursor))
        .thenCompose(
            cursor ->
                (it.state() == State.SERVING
                        ? events.live(journal, cursor.resumeAfter())
                        : events.current(journal, cursor.resumeAfter()))
                    .via(cursor.skipConsumed())
                    .via(until.flow())
                    .batch(
                        settings.batch(),
                        first -> new ArrayList<>(List.of(first)),
                        (some, next) -> {
                          some.add(next);
                          return some;
                        })
                    .scanAsync(it, (before, some) -> apply(projection, before, some))
                    .runWith(Sink.last(), materializer));
  }

  private CompletionStage<Generation> apply(
      Projection projection, Generation before, List<EventEnvelope> some) {
    // The last event applied is known to be complete only when another one follows it.
    boolean isComplete = !some.getFirst().offset().equals(before.seenTo());
    return (isComplete
            ? release(before, before.seenTo())
            : CompletableFuture.completedStage(before))
        .thenCompose(released -> blocking.call(() -> database.apply(projection, before, some)))
        .thenApply(
            now ->
                switch (now.state()) {
                  case BUILDING -> report("view-building", now);
                  case SERVING -> report("view-updated", now);
                  default -> now; // its stream is about to be stopped
                });
  }

  private Generation report(String what, Generation it) {
    node.trace().emit(what, "view", it.view(), "generation", it.number(), "events", it.events());
    return it;
  }

  /** Lets the journal discard deleted events up to this offset, and makes it retain later ones. */
  private CompletionStage<Generation> release(Generation it, Offset upTo) {
    return journal instanceof ConsumerOffsets log
            && versions.get(it.version()).events() instanceof Events.Tagged
        ? log.seen(it.schema(), upTo).thenApply(done -> it)
        : CompletableFuture.completedStage(it);
  }

  /** A failure only makes the journal retain events until the next time. */
  private Projector releaseIfCaughtUp() {
    serving
        .filter(it -> feeds.containsKey(it.number()))
        .ifPresent(
            it -> {
              if (journal instanceof ConsumerOffsets log
                  && versions.get(it.version()).events() instanceof Events.Tagged(String tag)) {
                blocking
                    .call(() -> database.cursor(it))
                    .thenCompose(
                        cursor -> cursor.releaseIfCaughtUp(log, it.schema(), tag, materializer));
              }
            });
    return this;
  }

  private CompletionStage<?> forget(Generation it) {
    return journal instanceof ConsumerOffsets log
        ? log.forget(it.schema())
        : CompletableFuture.completedStage(it);
  }
}
