package dev.troupe.consensus.extension;

import dev.troupe.consensus.extension.RecordBatch.Cached;
import dev.troupe.consensus.extension.RecordBatch.Item;
import dev.troupe.consensus.extension.RecordCalls.Kind;
import dev.troupe.consensus.extension.RecordReplica.View;
import dev.troupe.consensus.outcome.KeyedReplies;
import dev.troupe.consensus.outcome.OutcomeLog;
import dev.troupe.consensus.replicatedlog.AwaitedTopics;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.FrameLimit;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.state.Host;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.extension.UnreadableData;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Runs the requests of a state machine on a voter, in batches, and commits the outcomes of
 * commands. The leader's executor gets the commands, and passes those that its build cannot run to
 * another.
 *
 * <p>A command stays queued until the replica has a reply for it. So even a rejection is committed
 * before the caller sees it, and no attempt on another voter can apply that command afterwards.
 */
final class RecordExecutor<S extends Record> {
  static final String KEY_WINDOW = "troupe.replicated-log.idempotency-window";

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MAX_BATCH_SIZE = 256;
  private static final int PART_OVERHEAD = 100;

  /** Each batch takes time in proportion to the state, so a larger one gets a warning. */
  private static final int LARGE_STATE_BYTES = 4 << 20;

  /** The parsed state takes several times the heap of its JSON, so an idle lane releases it. */
  private static final int MAX_IDLE_TICKS = 30;

  sealed interface Message permits RecordRequest, Signal, Finished, Failed, Replied, KeysRead {}

  private enum Signal implements Message {
    CHANGED,
    TICK,
    RESEND
  }

  private record Finished(RecordBatch<?> batch) implements Message {}

  private record Failed(RecordBatch<?> batch, Throwable cause) implements Message {}

  private record KeysRead(Optional<Evidence> evidence) implements Message {}

  private record Replied(Reply reply) implements Message {}

  /** Commands and queries do not wait for each other, and share no objects. */
  private final class Lane {
    final Map<RecordRequest, Item> queue = new LinkedHashMap<>();
    Optional<Cached<S>> cache = Optional.empty();
    RecordBatch<S> batch;
    long idleTicks;

    /** Until the next tick, after a failure that no request is to blame for. */
    boolean isPaused;
  }

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final NodeContext node;
  private final String group;
  private final RecordCodec<S> codec;
  private final ReplicatedLogSettings.Waiting limits;
  private final AtomicReference<View<S>> changes;
  private final Peers<Message> executors;
  private final Peers<ReplicatedLog.Request> forwarders;
  private final ActorRef<Reply> replies;
  private final RandomGenerator random;
  private final FrameLimit frame;
  private final Duration keyWindow;
  private final Duration keyTtl;
  private final KeyReader keys;
  private final Runner runner;
  private final Lane commands = new Lane();
  private final Lane queries = new Lane();
  private final RecordSeed<S> seed;
  private final AwaitedTopics awaited;

  /** Null until the group has the feature level. */
  private View<S> view;

  /** The rest of the commit for this revision. Its last part stays until the revision changes. */
  private final Deque<OutcomeLog.Part> upload = new ArrayDeque<>();

  private long proposal;
  private boolean hasCheckedState;

  /** Why the latest batch could not read the state. */
  private Optional<String> unreadable = Optional.empty();

  /** The revision that the latest batch had. */
  private long lastRead;

  /** Starts an executor, and returns the replica that it works for. */
  static <S extends Record> StateMachine withReplica(
      Host<RecordState<S>> host, RecordCodec<S> codec, BooleanSupplier allowsBootstrap) {
    var changes = new AtomicReference<View<S>>();
    var rows = new RowStore(host);
    Behavior<Message> behavior =
        Actors.withTimers(
            (context, timers) ->
                Behaviors.receiveMessage(
                    new RecordExecutor<>(context, timers, host, codec, rows, changes)::receive));
    var executor = Actors.spawnWatched(host.context(), behavior, "executor", OwnThreads.DISPATCHER);
    Consumer<View<S>> observer =
        next -> {
          if (changes.getAndSet(next) == null) { // A replay must not fill the mailbox with states.
            executor.tell(Signal.CHANGED);
          }
        };
    return new RecordReplica<>(
        host, codec.types.state, rows, allowsBootstrap, observer, executor::tell);
  }

  private RecordExecutor(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Host<?> host,
      RecordCodec<S> codec,
      RowStore rows,
      AtomicReference<View<S>> changes) {
    var key = new ProtocolKey<>("executor-" + host.group().name(), Message.class);
    var config = context.getSystem().settings().config();
    this.context = context;
    this.timers = timers;
    this.node = host.node();
    this.group = host.group().name();
    this.codec = codec;
    this.limits = host.settings().waiting();
    this.changes = changes;
    this.executors = node.discovery().peers(key);
    this.forwarders = node.discovery().peers(Forwarder.key(group));
    this.replies = context.messageAdapter(Reply.class, Replied::new);
    this.random = node.random(key.name());
    this.frame = FrameLimit.of(config);
    this.keyWindow = new Keys(config).duration(KEY_WINDOW, TICK);
    this.keyTtl = new Keys(config).idempotencyTtl(KEY_WINDOW, TICK);
    this.keys = new KeyReader(rows);
    this.runner = new Runner(context.getSystem(), "state-machine", group, CallLimit.NONE);
    this.seed = new RecordSeed<>(codec, group, node.trace());
    this.awaited = new AwaitedTopics(node, group);
    node.discovery().announce(key, context.getSelf());
    host.settings().founders().all().forEach(executors::find); // starts the lookups
    forwarders.find(node.id());
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case RecordRequest request -> enqueue(request);
      case Signal.CHANGED -> follow(changes.getAndSet(null));
      case Signal.TICK -> tick();
      case Signal.RESEND -> sendPart();
      case KeysRead(var evidence) -> keys.ended(evidence);
      case Finished(var batch) -> finish(laneOf(batch));
      case Failed(var batch, var cause) -> failed(laneOf(batch), cause);
      case Replied(Reply reply)
          when reply.id() != proposal -> {} // to an announcement or an old part
      case Replied(Applied applied) -> {
        if (upload.size() > 1) {
          upload.remove();
          sendPart();
        }
      }
      case Replied failed -> timers.startSingleTimer(Signal.RESEND, PAUSE);
    }
    if (view != null) {
      startBatches(message == Signal.TICK);
    }
    return Behaviors.same();
  }

  private void enqueue(RecordRequest request) {
    if (!request.tried().isEmpty()) { // Another voter has passed it on, so this may be a follower.
      awaited.add(AwaitedTopics.ALL);
    }
    var queue = (request.writes() ? commands : queries).queue;
    if (queue.size() >= limits.entries()) {
      request.replyTo().tell(new ReplicatedLog.Overloaded(request.id(), queue.size(), 0));
    } else if (view == null || !request.writes() || !replyIfKnown(request)) {
      long deadline = node.monotonic().nanos() + limits.patience().toNanos();
      queue.putIfAbsent(
          request, new Item(request, deadline, Optional.empty(), KeyReader.rowKeyOf(request)));
    }
  }

  private void follow(View<S> next) {
    var before = view;
    view = next;
    seed.follow(next);
    if (before == null) {
      timers.startTimerWithFixedDelay(Signal.TICK, TICK);
      announce();
    }
    if (isLarge(next) && (before == null || !isLarge(before))) {
      node.trace().emit("state-large", "group", group, "limit", LARGE_STATE_BYTES >> 20);
    }
    if (before == null || before.state().revision() != next.state().revision()) {
      upload.clear();
      commands.queue.keySet().removeIf(this::replyIfKnown);
    }
  }

  private boolean isLarge(View<S> of) {
    return of.state().document().filter(it -> it.length() > LARGE_STATE_BYTES).isPresent();
  }

  private boolean replyIfKnown(RecordRequest command) {
    var known = view.state().replies();
    var reply = known.find(command.session(), command.id());
    if (reply.isPresent()) {
      reply(command, reply.get());
    } else if (known.mayBeEvicted(command.session(), command.id())) {
      // If it is queued, this very attempt may have been applied.
      command
          .replyTo()
          .tell(
              commands.queue.containsKey(command) || !command.tried().isEmpty()
                  ? new ReplicatedLog.Unknown(command.id(), "its reply has expired")
                  : new ReplicatedLog.SessionExpired(command.id(), command.session()));
      return true;
    }
    return reply.isPresent();
  }

  private void reply(RecordRequest to, Bytes result) {
    Reply reply =
        to.writes()
            ? new Applied(to.id(), view.index(), result)
            : new ReplicatedLog.Value(to.id(), view.index(), result);
    to.replyTo().tell(frame.deliverable(reply, to.replyTo()));
  }

  private void tick() {
    awaited.refresh(List.of());
    announce();
    reportUnreadable();
    queries.cache = queries.cache.map(Cached::exposed); // A query may have modified the state.
    long now = node.monotonic().nanos();
    for (Lane lane : List.of(commands, queries)) {
      lane.isPaused = false;
      if (++lane.idleTicks > MAX_IDLE_TICKS) {
        lane.cache = Optional.empty();
      }
      for (Item late : lane.queue.values().stream().filter(it -> it.deadline() <= now).toList()) {
        var request = late.request();
        String reason = node.id() + " did not complete the request in time";
        lane.queue.remove(request);
        request.replyTo().tell(new ReplicatedLog.Unknown(request.id(), reason));
      }
    }
  }

  private void reportUnreadable() {
    unreadable.ifPresent(
        it -> UnreadableData.of(context.getSystem()).report("the state of " + group, it));
  }

  /** Repeats until the log says about this voter what is true. */
  private void announce() {
    var types = codec.types;
    var build =
        new OutcomeLog.Build(
            node.id().name(),
            types.commands,
            types.state.maxVersion(),
            types.constants,
            seed.digest());
    if (!build.equals(view.state().builds().get(build.voter()))) {
      propose(-1, build);
    }
    if (view.state().hasDiverged() && !view.state().needsWhole()) {
      propose(-1, new OutcomeLog.Diverged(view.state().revision()));
    }
  }

  private Lane laneOf(RecordBatch<?> batch) {
    return batch == commands.batch ? commands : queries;
  }

  /** Rejects the request that has timed out. The others run again in the next batch. */
  private void failed(Lane lane, Throwable cause) {
    Item culprit = lane.batch.running;
    lane.batch = null;
    Monitoring.get(context.getSystem())
        .emitFailure(cause, "state-machine-batch-failed", "group", group);
    if (culprit == null) {
      lane.isPaused = true;
    } else {
      lane.queue.replace(
          culprit.request(),
          culprit.failed(Kind.INVALID, "nothing was changed: " + cause.getMessage()));
    }
  }

  private void startBatches(boolean isTick) {
    var state = view.state();
    var document = state.document().or(seed::document);
    keys.read(commands.queue.values(), keyed(), isTick)
        .ifPresent(
            it -> context.pipeToSelf(it, (read, e) -> new KeysRead(Optional.ofNullable(read))));
    // Under load, the whole document goes with the next commands.
    boolean repairs =
        state.needsWhole() && document.isPresent() && (isTick || state.revision() == 0);
    if (upload.isEmpty() && (state.revision() > 0 || repairs)) {
      start(commands, document, repairs);
    }
    if (state.revision() > 0) {
      // A build that cannot read the state must say so, even if it gets no requests.
      boolean mayHaveHealed = unreadable.isPresent() && lastRead != state.revision();
      boolean checks = isTick && (!hasCheckedState || mayHaveHealed) && !state.needsWhole();
      hasCheckedState |= checks;
      // A deploy may see the status before the first tick.
      start(queries, document, checks || (lastRead == 0 && !state.needsWhole()));
    }
  }

  private KeyedReplies keyed() {
    return view.state().replies().keyed();
  }

  private void start(Lane lane, Optional<Bytes> document, boolean evenIfEmpty) {
    if (lane.batch != null || lane.isPaused) {
      return;
    }
    var distinct =
        new LinkedHashSet<List<Long>>(); // A retry may be queued beside its first attempt.
    var items =
        keys.runnable(lane.queue.values().stream(), keyed())
            .filter(it -> it.request().revision() <= view.state().revision())
            .filter(
                it ->
                    lane == queries
                        || distinct.add(List.of(it.request().session(), it.request().id())))
            .limit(MAX_BATCH_SIZE)
            .toList();
    if (!items.isEmpty() || evenIfEmpty) {
      var batch =
          new RecordBatch<>(
              codec,
              view,
              document,
              items,
              keys.evidence(),
              discovered().map(NodeId::name).toList(),
              lane.cache);

      lane.cache = Optional.empty();
      lane.batch = batch;
      lane.idleTicks = 0;
      var attempt =
          new Attempt(
              lane == commands ? "commands" : "queries",
              RecordBatch.STATE_STEP,
              1,
              RecordBatch.STATE_TIMEOUT);
      context.pipeToSelf(
          runner.compute(attempt, batch::run).result(),
          (done, failure) -> failure == null ? new Finished(batch) : new Failed(batch, failure));
    }
  }

  private Stream<NodeId> discovered() {
    return view.voters().stream().filter(it -> executors.find(it).isPresent());
  }

  private void finish(Lane lane) {
    var batch = lane.batch;
    lane.batch = null;
    lane.cache = batch.cache;
    unreadable = batch.unreadable;
    lastRead = batch.view.state().revision();
    reportUnreadable();
    // An earlier check may have seen a state that the replay is about to replace.
    if (hasCheckedState || !batch.skipped.isEmpty()) {
      unreadable.ifPresent(
          reason -> node.trace().emit("state-unreadable", "group", group, "reason", reason));
    }
    batch.defects.forEach(
        (name, thrown) ->
            Monitoring.get(context.getSystem())
                .emitFailure(thrown, "request-threw", "group", group, "request", name));
    batch.skipped.forEach((item, reason) -> passOn(lane, item, reason));
    long revision = view.state().revision();
    if (lane == queries) {
      batch.replies.forEach(
          (item, answered) -> {
            if (lane.queue.remove(item.request()) != null) {
              reply(item.request(), answered.reply());
            }
          });
    } else if (batch.view.state().revision() == revision
        && (batch.edit.isPresent() || !batch.replies.isEmpty())) {
      // Below that level, keys can leave the heap only by expiring.
      boolean isTrimmed = view.featureLevel() >= FeatureLevel.LEVEL_4;
      var commit =
          new OutcomeLog.Commit(
              batch.edit,
              List.copyOf(batch.replies.values()),
              (isTrimmed ? keyTtl : keyWindow).toMillis(),
              isTrimmed ? keyWindow.toMillis() : 0);
      upload.addAll(
          commit.parts(
              random.nextLong(), revision, Math.max(1, limits.commandBytes() - PART_OVERHEAD)));
      sendPart();
    }
  }

  private void passOn(Lane lane, Item item, String reason) {
    var request = item.request().after(node.id());
    var others = discovered().filter(it -> !request.tried().contains(it)).toList();
    if (others.isEmpty()) {
      lane.queue.replace(item.request(), item.failed(Kind.UNAVAILABLE, reason));
    } else if (lane.queue.remove(item.request()) != null) {
      executors.tell(others.get(random.nextInt(others.size())), request);
    }
  }

  private void sendPart() {
    if (!upload.isEmpty()) {
      propose(++proposal, upload.element());
    }
  }

  private void propose(long id, OutcomeLog.Entry entry) {
    var request = new Propose(Propose.NO_SESSION, id, new Bytes(codec.bytes(entry)), replies);
    forwarders
        .find(node.id())
        .ifPresentOrElse(
            it -> it.tell(request), () -> timers.startSingleTimer(Signal.RESEND, PAUSE));
  }
}
