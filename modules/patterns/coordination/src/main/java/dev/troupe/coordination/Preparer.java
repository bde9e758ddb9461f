package dev.troupe.coordination;

import static dev.troupe.coordination.CoordinationState.CODEC;

import dev.troupe.consensus.replicatedlog.Deferral;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.state.Batch;
import dev.troupe.consensus.state.Host;
import dev.troupe.coordination.AppliedState.View;
import dev.troupe.coordination.LeaderCommands.Context;
import dev.troupe.coordination.LeaderCommands.Prepared;
import dev.troupe.coordination.jobs.JobCommands;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Reads the calendar and rows for the leader. It adds them to a client's command, and proposes that
 * in the client's name. It also keeps the state's date current, and has jobs loaded in time.
 *
 * <p>The state checks all that it is given, and defers a command for which something is missing. So
 * it does no harm if this node is no longer the leader.
 */
final class Preparer {

  // A command is then proposed with what there is. It must not wait long, because its client's
  // other changes soon wait behind it. Waiting for a writer that makes progress is backpressure.
  private static final long MAX_LOAD_WAIT_NANOS = Duration.ofMillis(200).toNanos();
  private static final long MAX_READ_WAIT_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MAX_WRITER_WAIT_NANOS = Duration.ofSeconds(3).toNanos();

  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration CALENDAR_STARTS = Duration.ofSeconds(5);
  private static final long MAX_DATE_ERROR_MILLIS = 1_000;
  private static final int MAX_KEYS_PER_READ = 256;
  private static final int MAX_LATE_READS = 8;
  private static final String DUE_WORK = "the jobs";

  sealed interface Message {}

  record Prepare(Propose request, Needs needs) implements Message {}

  /** A claim will soon need jobs that are in rows. */
  record Load(JobCommands.Source source) implements Message {}

  enum Signal implements Message {
    CHANGED,
    POLL,
    DUE
  }

  /** From a test that skips time. */
  private record Poll(CompletableFuture<Outlook> reply) implements Message {}

  private record RowsRead(Optional<RowStore.Found> found) implements Message {}

  private record Held(Propose request, Needs needs, long since) {}

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final NodeContext node;
  private final AppliedState latest;
  private final RowStore rows;
  private final ClusterCalendar calendar;
  private final JobLoader loader;
  private final Peers<ReplicatedLog.Command> members;
  private final ActorRef<ReplicatedLog.Reply> replies;
  private final long keyMillis;
  private List<Held> held = new ArrayList<>();

  /** The commands that the current read is for. */
  private List<Held> reading = new ArrayList<>();

  /** What was read too late, for the retries of those commands. The newest is first. */
  private final Deque<RowStore.Found> lateReads = new ArrayDeque<>();

  private Optional<Long> readBegan = Optional.empty();

  /** After one claim's wait has timed out, others do not wait for a while. */
  private long impatientUntil = Long.MIN_VALUE;

  private long writtenThrough;
  private long writerIsActiveUntil = Long.MIN_VALUE;
  private long nextDateAt = Long.MIN_VALUE;
  private long dueCheckAt = Long.MAX_VALUE;

  static ActorRef<Message> start(
      Host<?> host, AppliedState latest, RowStore rows, ClusterCalendar calendar) {
    long keyMillis =
        new Keys(host.context().getSystem().settings().config()).idempotencyTtl().toMillis();
    var system = host.context().getSystem();
    Behavior<Message> behavior =
        Actors.withTimers(
            (context, timers) -> {
              var preparer =
                  new Preparer(context, timers, host.node(), latest, rows, calendar, keyMillis);
              var self = context.getSelf();
              var work = DueWork.register(system, DUE_WORK, () -> poll(self));
              return Behaviors.receive(
                  (any, message) -> preparer.receive(message),
                  (any, signal) -> {
                    if (signal instanceof PostStop) {
                      Handles.remove(system, DUE_WORK, work);
                    }
                    return Behaviors.same();
                  });
            });
    return Actors.spawnWatched(host.context(), behavior, "preparer", OwnThreads.DISPATCHER);
  }

  private static CompletionStage<Outlook> poll(ActorRef<Message> preparer) {
    var reply = new CompletableFuture<Outlook>();
    preparer.tell(new Poll(reply));
    return reply;
  }

  private Preparer(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      NodeContext node,
      AppliedState latest,
      RowStore rows,
      ClusterCalendar calendar,
      long keyMillis) {
    this.context = context;
    this.timers = timers;
    this.node = node;
    this.latest = latest;
    this.rows = rows;
    this.calendar = calendar;
    this.keyMillis = keyMillis;
    this.members = node.discovery().peers(ReplicatedLog.key(Coordination.GROUP));
    this.replies = context.messageAdapter(ReplicatedLog.Reply.class, any -> Signal.CHANGED);
    var self = context.getSelf();
    this.loader =
        new JobLoader(context.getSystem(), node, latest, rows, () -> self.tell(Signal.CHANGED));
    members.find(node.id()); // starts the lookup, because the loader needs the actor itself
  }

  private Behavior<Message> receive(Message message) {
    long now = node.monotonic().nanos();
    switch (message) {
      case Prepare(var request, var needs) -> held.add(new Held(request, needs, now));
      case Load(var source) -> loader.loadReady(source);
      case RowsRead(var found) -> {
        if (reading.isEmpty()) {
          found.ifPresent(lateReads::addFirst);
        }
        if (lateReads.size() > MAX_LATE_READS) {
          lateReads.removeLast();
        }
        reading.forEach(it -> propose(it, found));
        reading = new ArrayList<>();
        readBegan = Optional.empty();
      }
      case Poll(var reply) -> reply.complete(outlook(latest.get(), now));
      case Signal.DUE -> dueCheckAt = Long.MAX_VALUE;
      case Signal.CHANGED, Signal.POLL -> {
        // What follows reads the latest state.
      }
    }
    View view = latest.take();
    long through = view.state().stored().rows().progress().through();
    if (through > writtenThrough) {
      writerIsActiveUntil = now + 2 * SECOND_NANOS;
    }
    writtenThrough = through;
    if (!held.isEmpty() || !reading.isEmpty()) {
      release(view.state(), now);
    }
    if (view.isLeader()) {
      correctDate(view, now);
      awaitDueJobs(loader.loadDue(view, now), now);
    }
    return Behaviors.same();
  }

  /** Proposes the commands that need wait no longer. Those that need rows share one read. */
  private void release(CoordinationState state, long now) {
    boolean isReadLate = readBegan.filter(it -> now - it >= MAX_READ_WAIT_NANOS).isPresent();
    if (isReadLate) {
      reading.forEach(it -> propose(it, Optional.empty()));
      reading.clear();
    }
    var waiting = new ArrayList<Held>();
    var keys = new ArrayList<String>();
    for (Held it : held) {
      Optional<RowStore.Found> known =
          lateReads.stream().filter(found -> it.needs.isMetBy(found, state)).findFirst();
      if (it.needs.addsDueTime && isDateInDoubt()) {
        refuse(it.request);
      } else if (mustWait(it, state, now)) {
        it.needs.claims.forEach(loader::loadReady);
        waiting.add(it);
      } else if (!it.needs.readsRows(state) || known.isPresent() || isReadLate) {
        propose(it, known);
      } else if (readBegan.isPresent() || keys.size() >= MAX_KEYS_PER_READ) {
        waiting.add(it);
      } else {
        reading.add(it);
        keys.addAll(it.needs.rowKeys());
      }
    }
    held = waiting;
    if (!keys.isEmpty()) {
      readBegan = Optional.of(now);
      context.pipeToSelf(
          rows.read(state.stored().rows(), keys),
          (found, failure) -> new RowsRead(Optional.ofNullable(found)));
    }
    if (!(held.isEmpty() && reading.isEmpty()) && !timers.isTimerActive(Signal.POLL)) {
      timers.startSingleTimer(Signal.POLL, POLL_INTERVAL);
    }
  }

  private boolean mustWait(Held command, CoordinationState state, long now) {
    long waited = now - command.since;
    if (command.needs.awaitsLoad(state)) {
      impatientUntil = waited < MAX_LOAD_WAIT_NANOS ? impatientUntil : now + SECOND_NANOS;
      return now >= impatientUntil;
    }
    return command.needs.awaitsWriter(state)
        && now < writerIsActiveUntil
        && waited < MAX_WRITER_WAIT_NANOS;
  }

  /** A delay that began at the state's old date would end early once that is corrected. */
  private boolean isDateInDoubt() {
    return !calendar.isAgreed()
        && (calendar.isContradicted() || calendar.age().compareTo(CALENDAR_STARTS) < 0);
  }

  private static void refuse(Propose request) {
    request.replyTo().tell(new ReplicatedLog.Refused(request.id(), Deferral.REASON));
  }

  private void propose(Held command, Optional<RowStore.Found> found) {
    Propose request = command.request;
    long date = command.needs.needsDate && calendar.isUsable() ? calendar.now().toEpochMilli() : 0;
    Evidence evidence = found.map(it -> it.about(command.needs.rowKeys())).orElse(Evidence.NONE);
    var prepared = new Prepared(new Context(date, keyMillis, evidence), request.command());
    if (wouldWaitForSpace(prepared)) {
      refuse(request);
      return;
    }
    var bytes = new Bytes(CODEC.bytes(prepared));
    members
        .find(node.id())
        .ifPresentOrElse(
            it -> it.tell(new Propose(request.session(), request.id(), bytes, request.replyTo())),
            () -> refuse(request));
  }

  /**
   * The client repeats a deferred command, and each copy in the log would use more of a full disk.
   */
  private boolean wouldWaitForSpace(Prepared command) {
    View view = latest.get();
    if (!view.state().stored().rows().isFull()) {
      return false;
    }
    Object reply = view.state().apply(command, view.time()).reply();
    return reply instanceof Deferral
        || (reply instanceof Batch.Replies(var applied) && applied.isEmpty());
  }

  /** The group time, by which the state counts between two dates, stops without a leader. */
  private void correctDate(View view, long now) {
    var jobs = view.state().jobs();
    long date = calendar.now().toEpochMilli();
    boolean isWrong =
        jobs.dueTimes().isPresent()
            ? Math.abs(date - view.dateAt(now)) > MAX_DATE_ERROR_MILLIS
            : jobs.size() > 0;
    if (isWrong && calendar.isUsable() && now >= nextDateAt) {
      nextDateAt = now + SECOND_NANOS;
      setDate(date);
    }
  }

  private void setDate(long date) {
    var command = new Bytes(CODEC.bytes(new LeaderCommands.SetDate(date)));
    members.tell(node.id(), new Propose(Propose.NO_SESSION, 0, command, replies));
  }

  /** A job's own due time moves only with the state's date. */
  private Outlook outlook(View view, long now) {
    var jobs = view.state().jobs();
    if (jobs.size() == 0 && view.state().jobStore().nextDate().isEmpty()) {
      return Outlook.IDLE.plusProgress(jobs.last());
    }
    long date = calendar.now().toEpochMilli();
    Outlook due =
        view.state()
            .jobStore()
            .nextDate()
            .map(it -> Outlook.due("the due jobs", Duration.ofMillis(it - date)))
            .orElse(Outlook.IDLE);
    boolean isBehind = jobs.dueTimes().isEmpty() || date - view.dateAt(now) > MAX_DATE_ERROR_MILLIS;
    if (view.isLeader() && calendar.isUsable() && (isBehind || due.busy().isPresent())) {
      dueCheckAt = Long.MAX_VALUE;
      setDate(date);
    }
    // In the heap, only claims have deadlines in group time.
    Outlook running =
        jobs.due().next() < Long.MAX_VALUE || isBehind
            ? Outlook.busyWith("a job that is running")
            : Outlook.IDLE;
    return running.plus(due).plusProgress(jobs.last());
  }

  private void awaitDueJobs(long at, long now) {
    if (at < dueCheckAt) {
      dueCheckAt = at;
      timers.startSingleTimer(Signal.DUE, Duration.ofNanos(Math.max(0, at - now)));
    }
  }
}
