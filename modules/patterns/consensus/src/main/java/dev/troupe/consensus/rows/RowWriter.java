package dev.troupe.consensus.rows;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.state.Host;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Copies a group's changes to the journal while this node leads the group. It makes one request to
 * the journal at a time, and then waits until its replica has applied the record of that.
 *
 * <p>It writes only once its replica has applied its {@link RowLog.Open}, which follows its claim.
 * So it knows every change that an earlier writer has written, and never writes an older value.
 */
final class RowWriter {

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final int FAILURES_PER_WARNING = 5;

  private static final int BATCH_BYTES = RowChanges.MAX_BYTES - 4096;

  sealed interface Message {}

  enum Signal implements Message {
    CHANGED,
    READ_FAILED,
    RETRY
  }

  private record Succeeded(long request, Optional<RowLog.Command> result) implements Message {}

  private record Failed(long request, Throwable cause) implements Message {}

  private record Replied() implements Message {}

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final Host<?> host;
  private final NodeContext node;
  private final JournalRows journal;
  private final Supplier<Optional<RowStore.Replica>> replica;
  private final Peers<ReplicatedLog.Command> members;
  private final ActorRef<ReplicatedLog.Reply> replies;
  private final RandomGenerator random;
  private Optional<JournalRows.Claim> claim = Optional.empty();

  /** What the log must record before the next request. */
  private Optional<RowLog.Command> unrecorded = Optional.empty();

  private long requests;
  private boolean isBusy;
  private int failures;

  /**
   * @param replica returns the latest state, or nothing while this node is not the leader
   */
  static Behavior<Message> create(
      Host<?> host, JournalRows journal, Supplier<Optional<RowStore.Replica>> replica) {
    return Actors.withTimers(
        (context, timers) ->
            Behaviors.receiveMessage(
                new RowWriter(context, timers, host, journal, replica)::receive));
  }

  private RowWriter(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Host<?> host,
      JournalRows journal,
      Supplier<Optional<RowStore.Replica>> replica) {
    this.context = context;
    this.timers = timers;
    this.host = host;
    this.node = host.node();
    this.journal = journal;
    this.replica = replica;
    this.members = node.discovery().peers(ReplicatedLog.key(host.group().name()));
    this.replies = context.messageAdapter(ReplicatedLog.Reply.class, any -> new Replied());
    this.random = node.random("row-writer-" + host.group().name());
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Succeeded(long request, var result) when request == requests -> {
        isBusy = false;
        failures = 0;
        unrecorded = result;
        result.ifPresentOrElse(
            this::propose, () -> timers.startSingleTimer(Signal.RETRY, RETRY_DELAY));
      }
      case Failed(long request, var cause) when request == requests -> failed(cause);
      // The journal may have lost versions, which a new claim finds out.
      case Signal.READ_FAILED -> {
        if (!isBusy && !timers.isTimerActive(Signal.RETRY)) {
          reset();
          timers.startSingleTimer(Signal.RETRY, RETRY_DELAY);
        }
      }
      case Signal.RETRY -> unrecorded.ifPresent(this::propose);
      default -> {
        // Only the replica's state decides what follows.
      }
    }
    replica.get().ifPresentOrElse(this::advance, this::reset);
    return Behaviors.same();
  }

  private void reset() {
    claim.ifPresent(JournalRows.Claim::close);
    claim = Optional.empty();
    unrecorded = Optional.empty();
    isBusy = false;
    requests++;
  }

  private void failed(Throwable cause) {
    if (++failures % FAILURES_PER_WARNING == 0) {
      String reason = String.valueOf(Callbacks.cause(cause).getMessage());
      node.trace().emit("group-rows-unavailable", "group", host.group().name(), "reason", reason);
    }
    reset();
    timers.startSingleTimer(Signal.RETRY, RETRY_DELAY);
  }

  /** The timer repeats it until it is applied. */
  private void propose(RowLog.Command command) {
    var bytes = new Bytes(host.group().form().bytes(command));
    members.tell(node.id(), new Propose(Propose.NO_SESSION, 0, bytes, replies));
    timers.startSingleTimer(Signal.RETRY, RETRY_DELAY);
  }

  private void advance(RowStore.Replica state) {
    GroupRows rows = state.rows();
    if (unrecorded.filter(rows::isPast).isPresent()) {
      unrecorded = Optional.empty();
      timers.cancel(Signal.RETRY);
    }
    if (isBusy || timers.isTimerActive(Signal.RETRY)) {
      return;
    }
    if (!rows.usesRows()) {
      if (state.needsRows()) {
        begin(state);
      }
    } else if (claim.filter(it -> it.writer == rows.progress().writer()).isEmpty()) {
      open(state);
    } else if (rows.unwrittenBytes() > rows.progress().budget()) {
      write(claim.orElseThrow(), state);
    }
  }

  private void begin(RowStore.Replica state) {
    var begin = new RowLog.Begin(random.nextLong(1, Long.MAX_VALUE), state.budget());
    await(
        journal.ask(rows -> rows.isAvailable(journal.id(begin.identity()))),
        isAvailable -> Optional.<RowLog.Command>of(begin).filter(any -> isAvailable));
  }

  private void open(RowStore.Replica state) {
    reset();
    var next = journal.new Claim(state.rows().identity(), random.nextLong(1, Long.MAX_VALUE));
    claim = Optional.of(next);
    long former = state.rows().progress().writer();
    await(
        next.open(),
        version -> Optional.of(new RowLog.Open(former, next.writer, version, state.budget())));
  }

  private void write(JournalRows.Claim own, RowStore.Replica state) {
    GroupRows rows = state.rows();
    var puts = new ArrayList<Row>();
    var deletes = new ArrayList<String>();
    long last = 0;
    long heap = 0;
    long bytes = 0;
    for (String key : rows.order().tailMap(rows.progress().through(), false).values()) {
      GroupRows.Change change = rows.changeOf(key);
      var row = new Row(key, change.value().array(), change.epoch());
      bytes += row.bytes();
      if (bytes > BATCH_BYTES) {
        break;
      } else if (row.value().length == 0) {
        deletes.add(key);
      } else {
        puts.add(row);
      }
      last = change.number();
      heap += GroupRows.bytes(key, change);
      if (heap > rows.progress().budget() / 2) {
        break;
      }
    }
    long through = last;
    long expired = state.time() / GroupRows.EPOCH_MILLIS;
    await(
        own.write(version -> new RowChanges(version, puts, deletes, expired)),
        version -> Optional.of(new RowLog.Written(own.writer, version, through)));
  }

  private <R> void await(CompletionStage<R> reply, Function<R, Optional<RowLog.Command>> result) {
    long request = ++requests;
    isBusy = true;
    context.pipeToSelf(
        reply,
        (value, failure) ->
            failure == null
                ? new Succeeded(request, result.apply(value))
                : new Failed(request, failure));
  }
}
