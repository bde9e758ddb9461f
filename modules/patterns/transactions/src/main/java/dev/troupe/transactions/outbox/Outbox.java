package dev.troupe.transactions.outbox;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.JournalOutages;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.LateRetries;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.outbox.OutboxProtocol.Blocked;
import dev.troupe.transactions.outbox.OutboxProtocol.Command;
import dev.troupe.transactions.outbox.OutboxProtocol.Drop;
import dev.troupe.transactions.outbox.OutboxProtocol.GetMetrics;
import dev.troupe.transactions.outbox.OutboxProtocol.ListDeadLetters;
import dev.troupe.transactions.outbox.OutboxProtocol.Metrics;
import dev.troupe.transactions.outbox.OutboxProtocol.Redrive;
import dev.troupe.transactions.outbox.OutboxProtocol.RedriveAll;
import dev.troupe.transactions.outbox.OutboxProtocol.ResetOffset;
import dev.troupe.transactions.placement.Placement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.serialization.SerializationExtension;
import org.apiguardian.api.API;

/**
 * Publishes the tagged events of a journal to a {@link Sink}, at least once and in order per key.
 *
 * <p>Thread-safe. If the outbox does not reply within 5 s, a stage fails with {@code
 * TimeoutException}. If the {@code Transactions} extension started it, a query fails with {@link
 * UnavailableException} instead, and a change with {@link OutcomeUnknownException}.
 */
public final class Outbox {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The current state of an outbox.
   *
   * @param sent messages acknowledged since the outbox was created, without duplicates
   * @param waiting messages read but not yet acknowledged, excluding dead letters and the messages
   *     behind them
   * @param inFlight waiting messages that are being sent
   * @param lag the age of the oldest message that waits or is not read yet; zero if there is none.
   *     While the journal cannot be read, at least the duration of that failure
   * @param deadLetters keys that are blocked by a dead letter
   * @param problem why the outbox cannot read further, or why a message cannot be mapped or read
   */
  public record Status(
      long sent,
      int waiting,
      int inFlight,
      Duration lag,
      int deadLetters,
      Optional<String> problem) {}

  /**
   * A message that was refused or has used up its attempts. It blocks its key until it is redriven
   * or dropped.
   *
   * @param message with an empty payload if the payload function failed
   * @param why the refusal, or the last failure
   * @param attempts made since the outbox last started, or the message was last redriven
   * @param at when it became a dead letter
   * @param behind the number of messages of the same key that wait for it
   */
  public record DeadLetter(Message message, String why, int attempts, Instant at, int behind) {

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }

  private final OutboxContext shared;
  private final ActorRef<Command> actor;
  private final boolean isOfExtension;

  private Outbox(OutboxContext shared, ActorRef<Command> actor, boolean isOfExtension) {
    this.shared = shared;
    this.actor = actor;
    this.isOfExtension = isOfExtension;
  }

  /**
   * Starts an outbox as a watched child of the calling actor, which should live as long as the
   * node. After a restart it resumes from its stored offset; a new outbox starts with the first
   * event. If the journal fails, the calling actor receives {@code Terminated}.
   *
   * <p>Run one instance per journal: on every node that has its own journal, or in one place, such
   * as a cluster singleton, if the nodes share one.
   *
   * @param name a stable name, under which the outbox stores its offset
   * @param tag selects the events to publish
   * @param payload maps an event to its payload, or to an empty {@code Optional} to skip it. If it
   *     throws, only that event's key waits. It is retried with backoff, and the message becomes a
   *     dead letter after ten attempts; redriving that calls the function again
   * @throws dev.troupe.core.settings.SettingsException if a value of {@code troupe.outbox} is
   *     invalid
   */
  public static Outbox start(
      ActorContext<?> context,
      NodeContext node,
      String name,
      String tag,
      Function<EventEnvelope, Optional<String>> payload,
      Sink sink) {
    return start(context, node, name, tag, MessageMapper.NO_LANES, payload, sink);
  }

  /**
   * Starts an outbox that partitions the events of each actor into lanes, which are sent in
   * parallel. The key of a message is then {@code persistenceId:lane}.
   *
   * @param lane maps an event to its lane, always the same for one event. Use few lanes, because
   *     receivers keep state per key. The empty string is the default lane, whose key is the
   *     persistence id; it is also used for an event for which the function throws
   */
  public static Outbox start(
      ActorContext<?> context,
      NodeContext node,
      String name,
      String tag,
      Function<EventEnvelope, String> lane,
      Function<EventEnvelope, Optional<String>> payload,
      Sink sink) {
    var mapper =
        new MessageMapper(
            lane, payload, /* mayBlock= */ true, SerializationExtension.get(context.getSystem()));
    return spawn(
        context,
        node,
        name,
        tag,
        mapper,
        sink,
        UnaryOperator.identity(),
        false,
        UnaryOperator.identity());
  }

  /**
   * Starts an outbox with a change to the retry policy of {@code troupe.outbox}. Its lane and
   * payload functions must not block. Its name belongs to this node, so it can outlast an outage of
   * the cluster journal.
   */
  @API(status = API.Status.INTERNAL)
  public static Outbox start(
      ActorContext<?> context,
      NodeContext node,
      String name,
      String tag,
      Function<EventEnvelope, String> lane,
      Function<EventEnvelope, Optional<String>> payload,
      Sink sink,
      UnaryOperator<RetryPolicy> retries) {
    var mapper =
        new MessageMapper(
            lane, payload, /* mayBlock= */ false, SerializationExtension.get(context.getSystem()));
    return spawn(context, node, name, tag, mapper, sink, retries, true, JournalOutages::outlasting);
  }

  private static Outbox spawn(
      ActorContext<?> context,
      NodeContext node,
      String name,
      String tag,
      MessageMapper mapper,
      Sink sink,
      UnaryOperator<RetryPolicy> retries,
      boolean isOfChoreography,
      UnaryOperator<Behavior<Command>> supervision) {
    ActorSystem<?> system = context.getSystem();
    var given = OutboxSettings.from(system.settings().config());
    var settings = given.with(retries.apply(given.retries()), given.retention(), given.workers());

    var shared =
        new OutboxContext(
            system, node, settings, name, mapper, /* stopsAtCorruption= */ isOfChoreography);
    var events = new TaggedEvents(shared, tag, mapper.hasLanes(), !isOfChoreography);
    var actor =
        OutboxActor.create(
            shared, events, new Sender(shared, sink, OutboxSettings.TURN, Optional.empty()));
    var outbox =
        new Outbox(
            shared,
            Actors.spawnWatched(context, supervision.apply(actor), "outbox-" + name),
            false);
    return Handles.register(system, name, outbox);
  }

  /** Starts an outbox once per journal. */
  static Outbox start(
      Placement placement,
      OutboxSettings settings,
      String name,
      String tag,
      MessageMapper mapper,
      Sink sink,
      Duration turn) {
    ActorSystem<?> system = placement.system();
    var shared =
        new OutboxContext(system, Troupe.get(system).node(), settings, name, mapper, false);
    var events = new TaggedEvents(shared, tag, false, false);
    Optional<SendWorkers> workers =
        settings.workers() == 1
            ? Optional.empty()
            : Optional.of(new SendWorkers(placement, shared, sink, turn));
    var actor = OutboxActor.create(shared, events, new Sender(shared, sink, turn, workers));
    var outbox =
        new Outbox(shared, placement.oncePerJournalAfterStartup("outbox-" + name, actor), true);
    // The actor reports its own work, but only once it runs.
    DueWork.register(
        system,
        "the start of the outbox " + name,
        () -> outbox.status().thenApply(any -> Outlook.IDLE));
    return Handles.register(system, name, outbox);
  }

  private <R> CompletionStage<R> ask(
      Function<ActorRef<R>, Command> request, Function<String, TroupeException> onTimeout) {
    Supplier<CompletionStage<R>> send =
        () -> Asks.get(shared.system()).ask(actor, request, TIMEOUT);
    return isOfExtension
        ? StoppedNode.guard(
            shared.system(),
            () -> Placement.orFail(send.get(), "outbox '" + shared.name() + "'", onTimeout))
        : send.get();
  }

  /** Returns the outboxes that were started in an actor system, by name. */
  public static SortedMap<String, Outbox> all(ActorSystem<?> system) {
    return Handles.all(system, Outbox.class);
  }

  /** Returns the current state. */
  public CompletionStage<Status> status() {
    return this.<Metrics>ask(GetMetrics::new, UnavailableException::new).thenApply(Metrics::status);
  }

  /**
   * Returns the dead letters, sorted by key. If the outbox runs on another node, their payloads are
   * truncated to 1,000 characters.
   */
  public CompletionStage<List<DeadLetter>> deadLetters() {
    return deadLetters("", Integer.MAX_VALUE, new ArrayList<>(), UnavailableException::new)
        .thenApply(all -> all.stream().map(Blocked::deadLetter).toList());
  }

  private CompletionStage<List<Blocked>> deadLetters(
      String from, int max, List<Blocked> all, Function<String, TroupeException> onTimeout) {
    return this.<OutboxProtocol.DeadLetters>ask(it -> new ListDeadLetters(from, it), onTimeout)
        .thenCompose(
            page -> {
              all.addAll(page.keys());
              return page.next()
                  .filter(next -> all.size() < max)
                  .map(next -> deadLetters(next, max, all, onTimeout))
                  .orElseGet(() -> CompletableFuture.completedFuture(List.copyOf(all)));
            });
  }

  /**
   * Returns the dead letters behind the interface that all kinds of work share. Their ids are their
   * keys.
   */
  @API(status = API.Status.STABLE)
  public DeadLetters deadLetterQueue() {
    return deadLetterQueue(false);
  }

  private DeadLetters deadLetterQueue(boolean isConfirmed) {
    var outbox = new Outbox(shared, actor, true);
    return new DeadLetters() {
      @Override
      public CompletionStage<List<Entry>> list(int max) {
        return outbox
            .deadLetters("", max, new ArrayList<>(), UnavailableException::new)
            .thenApply(all -> all.stream().limit(Math.max(0, max)).map(this::entry).toList());
      }

      private Entry entry(Blocked it) {
        return new Entry(it.message().key(), it.message().payload(), it.reason(), it.attempts());
      }

      @Override
      public CompletionStage<Boolean> retry(String id) {
        return isConfirmed ? outbox.redrive(id) : outbox.retry(id);
      }

      @Override
      public CompletionStage<Integer> retryAll() {
        return isConfirmed ? outbox.redriveAll() : outbox.retryAll();
      }

      @Override
      public DeadLetters confirmed() {
        return deadLetterQueue(true);
      }

      @Override
      public CompletionStage<Boolean> drop(String id) {
        return outbox.drop(id, "dropped from the dead-letter queue");
      }

      @Override
      public Optional<Duration> retention() {
        return shared.settings().retention();
      }
    };
  }

  /**
   * Redrives the dead letter of a key: sends it again, followed by the messages behind it. An old
   * one needs a {@linkplain DeadLetters#confirmed confirmation}.
   *
   * @return false if the key has no dead letter
   */
  public CompletionStage<Boolean> retry(String key) {
    String queue = QueuedMessage.keyOf(key);
    return deadLetters(queue, 1, new ArrayList<>(), OutcomeUnknownException::new)
        .thenApply(
            page ->
                page.stream().filter(it -> QueuedMessage.keyOf(it.message().key()).equals(queue)))
        .thenAccept(found -> checkAges(found.toList()))
        .thenCompose(any -> redrive(key));
  }

  /** A message's first attempt is not stored, but its event is at least as old. */
  private void checkAges(List<Blocked> letters) {
    var retries = LateRetries.at(shared.system(), shared.node().wall().now());
    letters.forEach(
        it ->
            retries.check(
                "the message " + it.message().id(), it.message().at(), it.longKeysSince()));
  }

  private CompletionStage<Boolean> redrive(String key) {
    return ask(replyTo -> new Redrive(key, replyTo), OutcomeUnknownException::new);
  }

  /**
   * Redrives all dead letters, for example after a long outage of the receiver.
   *
   * @return the number of dead letters redriven
   */
  public CompletionStage<Integer> retryAll() {
    return deadLetters("", Integer.MAX_VALUE, new ArrayList<>(), OutcomeUnknownException::new)
        .thenAccept(this::checkAges)
        .thenCompose(any -> redriveAll());
  }

  private CompletionStage<Integer> redriveAll() {
    return ask(RedriveAll::new, OutcomeUnknownException::new);
  }

  /**
   * Discards the dead letter of a key, and sends the messages behind it. It also discards a message
   * that waits because this build cannot read it.
   *
   * @param why the reason, which is persisted and traced
   * @return false if the key has no dead letter
   * @throws IllegalArgumentException if the reason is blank
   */
  public CompletionStage<Boolean> drop(String key, String why) {
    if (why.isBlank()) {
      throw new IllegalArgumentException("give a reason for dropping the dead letter of " + key);
    }
    return ask(replyTo -> new Drop(key, why, replyTo), OutcomeUnknownException::new);
  }

  /**
   * Starts over from the first event, and publishes every tagged event that the journal has. Use it
   * when {@link Status#problem} says that the journal rejects the offset. Receivers get earlier
   * messages again, with the same ids. Dead letters are kept.
   *
   * @return completes when the reset is persisted
   */
  public CompletionStage<Done> resetOffset() {
    return ask(ResetOffset::new, OutcomeUnknownException::new);
  }
}
