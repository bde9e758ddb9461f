package dev.troupe.transactions.cqrs;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.node.NodeContext;
import dev.troupe.journal.query.AbstractReadJournal;
import dev.troupe.journal.query.ConsumerDescription;
import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.journal.query.OffsetAheadException;
import dev.troupe.transactions.cqrs.Generation.State;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.offsets.Envelopes;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Feeds events to the generations of a view. All its state is in the database: after a rebuild
 * request, a failure or a finished build, it reads the generations again and starts a stream for
 * each that has none.
 */
final class Projector {

  sealed interface Message {}

  /** A request to rebuild the view. */
  record Rebuild(boolean isReset, CompletableFuture<Done> begun) implements Message {}

  /** Like {@link Rebuild}, but it can come from another node. */
  record RequestRebuild(boolean isReset, ActorRef<Done> replyTo) implements Message, Wire {}

  private enum Tick implements Message {
    REFRESH,
    RELEASE
  }

  /** An asynchronous call has completed. */
  private record Completed(Runnable continuation) implements Message {}

  private final ActorContext<Message> context;
  private final View view;
  private final NodeContext node;
  private final ConsumerNames consumers;
  private final Optional<ViewWorkers> workers;
  private final TimerScheduler<Message> timers;
  private final Materializer materializer;

  /** The running streams, by generation number. */
  private final SortedMap<Integer, SharedKillSwitch> streams = new TreeMap<>();

  private final SortedMap<Integer, EventWriter> writers = new TreeMap<>();

  private final SequencedSet<Generation> replaced = new LinkedHashSet<>();
  private List<Rebuild> rebuilds = new ArrayList<>();
  private Optional<Generation> serving = Optional.empty();
  private boolean isRefreshing;
  private boolean needsRefresh;
  private boolean isMeasuring;
  private boolean isDropping;

  /** The lag grows from here while the database or the journal does not reply. */
  private Instant upToDateAt;

  /**
   * @param copy distinguishes several copies of a view as consumers of one journal; else empty
   */
  static Behavior<Message> create(View view, String copy, Optional<ViewWorkers> workers) {
    return Actors.withTimers(
        (context, timers) -> new Projector(context, timers, view, copy, workers).start());
  }

  private Projector(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      View view,
      String copy,
      Optional<ViewWorkers> workers) {
    this.context = context;
    this.view = view;
    this.node = view.node();
    this.consumers = new ConsumerNames(view, copy);
    this.workers = workers;
    this.upToDateAt = node.wall().now();
    this.timers = timers;
    // Both are resolved here, because a first use waits for an actor, which a callback must not do.
    this.materializer = SystemMaterializer.get(view.system()).materializer();
    view.choice().journals();
    timers.startTimerWithFixedDelay(Tick.RELEASE, Cursor.RELEASE_INTERVAL);
  }

  private Behavior<Message> start() {
    refresh();
    return Behaviors.receive(Message.class)
        .onAnyMessage(this::receive)
        .onSignal(PostStop.class, signal -> stopped())
        .build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Tick.REFRESH -> refresh();
      case Tick.RELEASE -> {
        serving.filter(it -> streams.containsKey(it.number())).ifPresent(this::releaseIfCaughtUp);
        measure();
        reportStall();
        dropReplaced();
      }
      case Completed(var continuation) -> continuation.run();
      case Rebuild it -> rebuild(it);
      case RequestRebuild(var isReset, var replyTo) -> {
        var begun = new CompletableFuture<Done>();
        begun.thenAccept(replyTo::tell);
        rebuild(new Rebuild(isReset, begun));
      }
    }
    return Behaviors.same();
  }

  private Behavior<Message> stopped() {
    stop();
    writers.values().forEach(EventWriter::close);
    view.stall().progressed();
    node.trace().measure("view-progress", "view", view.name());
    view.failures().stopped();
    node.trace().measure("view-lag", "view", view.name());
    return Behaviors.same();
  }

  /** Continues in this actor, with the call's result or its failure. */
  private <T> void whenComplete(CompletionStage<T> call, BiConsumer<T, Throwable> next) {
    context.pipeToSelf(
        call, (result, failure) -> new Completed(() -> next.accept(result, failure)));
  }

  private void rebuild(Rebuild rebuild) {
    rebuilds.add(rebuild);
    refresh();
  }

  /** Runs one at a time, or two calls could create generations with the same number. */
  private void refresh() {
    needsRefresh = isRefreshing;
    if (!isRefreshing) {
      isRefreshing = true;
      var now = rebuilds;
      rebuilds = new ArrayList<>();
      whenComplete(
          view.runners().sql(() -> prepare(now)).thenCompose(this::unregister),
          (found, failure) -> refreshed(now, found, failure));
    }
  }

  private List<Generation> prepare(List<Rebuild> requests) throws SQLException {
    if (requests.stream().anyMatch(Rebuild::isReset)) {
      view.database().reset();
    }
    return view.database().prepare(!requests.isEmpty());
  }

  /** Unregisters the generations that no longer read from the journal. */
  private CompletionStage<List<Generation>> unregister(List<Generation> all) {
    CompletionStage<?> done = CompletableFuture.completedStage(all);
    for (Generation it : all) {
      if (it.state() == State.INCOMPLETE || it.state() == State.REPLACED) {
        done = done.thenCompose(before -> forget(it));
      }
    }
    return done.thenApply(last -> all);
  }

  /** Nothing waits for this, because a backup or a report may lock the old tables for hours. */
  private void dropReplaced() {
    if (isDropping || replaced.isEmpty()) {
      return;
    }
    isDropping = true;
    Generation it = replaced.removeFirst();
    // Once it is dropped, a new generation can get its number.
    whenComplete(
        view.runners().sql(() -> view.database().all().contains(it) ? view.database().drop(it) : 0),
        (rows, failure) -> {
          isDropping = false;
          if (failure == null) {
            dropReplaced();
          } else {
            replaced.add(it);
            node.trace()
                .emit(
                    "view-drop-delayed",
                    "view",
                    it.view(),
                    "schema",
                    it.schema(),
                    "reason",
                    FailureReporter.reason(failure));
          }
        });
  }

  private void refreshed(List<Rebuild> requests, List<Generation> all, Throwable failure) {
    isRefreshing = false;
    if (failure != null) {
      rebuilds.addAll(requests);
      pause(failure);
      return;
    }
    requests.forEach(rebuild -> rebuild.begun().complete(Done.getInstance()));
    if (needsRefresh) {
      refresh();
    } else {
      all.stream().filter(it -> it.state() == State.REPLACED).forEach(replaced::add);
      dropReplaced();
      startStreams(all.stream().filter(it -> it.state() != State.REPLACED).toList());
    }
  }

  private void startStreams(List<Generation> all) {
    serving = all.stream().filter(it -> it.state() == State.SERVING).findFirst();
    serving
        .filter(it -> !view.versions().containsKey(it.version()))
        .ifPresent(
            it -> node.trace().emit("view-frozen", "view", it.view(), "version", it.version()));
    for (int number : List.copyOf(writers.keySet())) {
      if (all.stream().noneMatch(it -> it.number() == number)) {
        writers.remove(number).close();
      }
    }
    for (Generation it : all) {
      if (view.versions().containsKey(it.version())
          && it.state() != State.INCOMPLETE
          && !streams.containsKey(it.number())) {
        var killSwitch = KillSwitches.shared(it.schema());
        streams.put(it.number(), killSwitch);
        var writer = writers.computeIfAbsent(it.number(), number -> new EventWriter(view, it));
        whenComplete(
            it.state() == State.SERVING
                ? follow(it, writer, killSwitch)
                : build(it, writer, killSwitch),
            (now, failure) -> {
              // Otherwise this actor stopped the stream itself.
              if (streams.remove(it.number(), killSwitch)) {
                markIfAhead(it, failure);
                ended(now, failure);
              }
            });
      }
    }
  }

  /** New events will reach its offset, and the journal would then let it skip them. */
  private void markIfAhead(Generation it, Throwable failure) {
    if (failure != null && Callbacks.cause(failure) instanceof OffsetAheadException) {
      // If this fails, the next attempt of the stream repeats it.
      view.runners().sql(() -> view.database().markAhead(it));
    }
  }

  /** The stream of a generation has stopped, because its build finished or something failed. */
  private void ended(Generation it, Throwable failure) {
    if (failure != null) {
      pause(failure);
      return;
    }
    switch (it.state()) {
      case SERVING -> stop(); // it has replaced all others
      case INCOMPLETE ->
          context
              .getLog()
              .error(
                  "generation {} does not take over: the journal no longer has all events that the serving generation has applied. To accept that, call ReadModel.reset",
                  it.number());
      default -> {} // it has more to read
    }
    refresh();
  }

  private void stop() {
    streams.forEach(
        (number, killSwitch) ->
            killSwitch.abort(new CancellationException("the stream was stopped")));
    streams.clear();
  }

  private void pause(Throwable failure) {
    Throwable reason = view.rejection(failure).orElse(failure);
    view.stall().failed(reason);
    view.failures()
        .attemptFailed(
            "all events (the view is paused, and retries in %s)".formatted(view.settings().pause()),
            reason);
    timers.startSingleTimer(Tick.REFRESH, view.settings().pause());
  }

  /**
   * Applies the events that are stored now. The generation then takes over, or has more to read.
   */
  private CompletionStage<Generation> build(
      Generation it, EventWriter writer, SharedKillSwitch until) {
    var target = serving;
    return follow(report("view-building", it), writer, until)
        .thenCompose(
            built ->
                view.runners()
                    .sql(
                        () -> {
                          writer.requireServedEvents();
                          return view.database().takeOver(built, target);
                        }))
        .thenApply(
            now ->
                switch (now.state()) {
                  case SERVING -> report("view-built", now);
                  case INCOMPLETE -> report("view-incomplete", now);
                  default -> now;
                });
  }

  /** Applies the events after the cursor, in batches of those that arrived meanwhile. */
  private CompletionStage<Generation> follow(
      Generation it, EventWriter writer, SharedKillSwitch until) {
    return writer
        .resume()
        .thenCompose(
            cursor ->
                release(it, cursor.resumeAfter())
                    .thenCompose(consumers::replacePredecessor)
                    .thenApply(done -> cursor))
        .thenCompose(
            cursor ->
                batches(it, cursor, until)
                    .scanAsync(it, (before, batch) -> apply(writer, before, batch))
                    .runWith(Sink.last(), materializer));
  }

  /** An empty batch makes the writer retry the events that have failed. */
  private Source<List<EventEnvelope>, NotUsed> batches(
      Generation it, Cursor cursor, SharedKillSwitch until) {
    boolean isLive = it.state() == State.SERVING;
    var batches =
        view.events(it, cursor, isLive)
            .via(until.flow())
            .via(Envelopes.batches(view.settings().batch()));
    List<EventEnvelope> retry = List.of();
    return isLive
        ? batches.merge(Source.tick(view.settings().pause(), view.settings().pause(), retry), true)
        : batches.concat(Source.single(retry));
  }

  private CompletionStage<Generation> apply(
      EventWriter writer, Generation before, List<EventEnvelope> batch) {
    if (batch.isEmpty()) {
      return writer.retry(before);
    }
    // The last event applied is known to be complete only when another one follows it.
    boolean isComplete = !batch.getFirst().offset().equals(before.seenTo());
    return (isComplete
            ? release(before, before.seenTo())
            : CompletableFuture.completedStage(before))
        .thenCompose(
            released ->
                workers
                    .map(it -> it.write(before, batch, writer))
                    .orElseGet(() -> writer.write(before, batch)))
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
    return view.versions().get(it.version()).events() instanceof Events.Tagged
        ? view.choice()
            .release(upTo, log -> log.seen(consumers.of(it, log), upTo))
            .thenApply(done -> it)
        : CompletableFuture.completedStage(it);
  }

  /** A failure only makes the journal retain events until the next time. */
  private void releaseIfCaughtUp(Generation it) {
    if (view.versions().get(it.version()).events() instanceof Events.Tagged(String tag)) {
      for (ConsumerOffsets log : view.choice().journals(ConsumerOffsets.class)) {
        view.runners()
            .sql(() -> view.database().cursor(it))
            .thenCompose(
                cursor -> cursor.releaseIfCaughtUp(log, consumers.of(it, log), tag, materializer));
      }
    }
  }

  private void measure() {
    if (isMeasuring) {
      reportLag();
    } else {
      isMeasuring = true;
      whenComplete(view.status(materializer), this::measured);
    }
  }

  private void measured(ReadModel.Status status, Throwable failure) {
    isMeasuring = false;
    if (failure == null) {
      upToDateAt = node.wall().now().minus(status.lag());
      view.failures().deadLetters(status.deadLetters());
      serving.ifPresent(it -> describe(it, status));
    }
    reportLag();
  }

  /** Has the journal store, with the next offset, what waits in the view's database. */
  private void describe(Generation it, ReadModel.Status status) {
    Projection version = view.versions().get(it.version());
    if (version != null && version.events() instanceof Events.Tagged(String tag)) {
      boolean retries = status.waiting() > status.deadLetters() && status.lag().isPositive();
      for (AbstractReadJournal log : view.choice().journals(AbstractReadJournal.class)) {
        log.describe(
            consumers.of(it, log),
            new ConsumerDescription(
                "view",
                view.name(),
                tag,
                status.waiting(),
                status.deadLetters(),
                retries ? upToDateAt.toEpochMilli() : 0));
      }
    }
  }

  private void reportStall() {
    var reason = view.stall().check();
    reason.ifPresent(it -> node.trace().emit("view-stalled", "view", view.name(), "reason", it));
    node.trace()
        .measure("view-progress", "view", view.name(), "stalled", reason.isPresent() ? 1 : 0);
  }

  private void reportLag() {
    long lag = Duration.between(upToDateAt, node.wall().now()).toSeconds();
    node.trace().measure("view-lag", "view", view.name(), "seconds", lag);
  }

  private CompletionStage<?> forget(Generation it) {
    CompletionStage<?> done = consumers.replacePredecessor(it);
    for (ConsumerOffsets log : view.choice().journals(ConsumerOffsets.class)) {
      done = done.thenCompose(before -> log.forget(consumers.of(it, log)));
    }
    return done;
  }
}
