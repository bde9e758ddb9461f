package dev.troupe.journal;

import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.StaleWriteException;
import dev.troupe.log.segment.LogReader;
import dev.troupe.log.wal.FsyncPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.Promise;
import scala.jdk.javaapi.FutureConverters;
import scala.util.Try;

/**
 * The only actor that writes to the store. It buffers each write and sends itself a commit, which
 * queues behind the writes already in its mailbox. They thus share one batch, and their promises
 * complete after it is committed.
 *
 * <p>Queries first commit what is buffered, so an entity that restarts with a write in flight sees
 * that write.
 */
final class Committer extends AbstractActorWithTimers {

  /** The committer's protocol. */
  sealed interface Command {

    /**
     * Writes events, and completes the promise when they are durable.
     *
     * @param value the result on success
     * @param refused called if the disk is full and nothing is written; its result or exception
     *     completes the promise
     */
    record Write<T>(List<JournalRecord.Write> writes, T value, Supplier<T> refused, Promise<T> done)
        implements Command {}

    /** Deletes events, and completes the promise when that is durable. */
    record Delete(String persistenceId, long to, Promise<Void> done) implements Command {}

    /** Returns the highest sequence number of an id. */
    record Highest(String persistenceId, Promise<Long> answer) implements Command {}

    /** Returns the addresses of up to {@code limit} of an id's records. */
    record Locate(String persistenceId, long from, long to, int limit, Promise<Located> answer)
        implements Command {}

    /** Erases an id, and completes the promise when that is durable. */
    record Erase(String persistenceId, Promise<Done> done) implements Command {}

    /** Rewrites all files, and completes the promise when the old ones are deleted. */
    record Compact(Promise<Done> done) implements Command {}

    /** Runs a query on the store, after committing what is buffered. */
    record Ask<T>(Query<T> query, Promise<T> answer) implements Command {}

    /** Completes the promise when a live query has something to read. */
    record Await(LiveQueries.Awaited awaited, Promise<Void> there) implements Command {}

    /** Commits what is buffered, and runs maintenance. */
    record Commit() implements Command {}
  }

  /** The addresses of records, the id's deletion mark, and a new reader that must be closed. */
  record Located(long[] addresses, long deletedTo, LogReader reader) {}

  /** Runs on the committer's thread, so it must be quick. An exception fails only this query. */
  @FunctionalInterface
  interface Query<T> {
    T run(JournalStore store) throws IOException;
  }

  private static final int MAX_BUFFERED_BYTES = 4 << 20;

  private final LoggingAdapter log = Logging.getLogger(getContext().getSystem(), this);
  private final Callable<JournalStore> opener;
  private final FsyncPolicy fsync;
  private final boolean isEssential;
  private final JournalMetrics metrics;
  private final Consumer<Throwable> onFailure;
  private final List<Runnable> completions = new ArrayList<>();
  private final List<Promise<?>> inFlight = new ArrayList<>();
  private final List<Promise<Done>> compactions = new ArrayList<>();
  private final LiveQueries live = new LiveQueries();
  private JournalStore store;
  private boolean commitQueued;
  private boolean isFull;
  private Throwable failure;

  private Committer(
      String plugin,
      Callable<JournalStore> opener,
      FsyncPolicy fsync,
      Consumer<Throwable> onFailure) {
    this.isEssential = JournalSettings.isEssential(plugin);
    this.metrics =
        isEssential ? JournalMetrics.of(getContext().getSystem(), plugin) : new JournalMetrics() {};
    this.opener = opener;
    this.fsync = fsync;
    this.onFailure = onFailure;
  }

  /**
   * @param plugin the id under which this journal is measured
   * @param opener opens the store; called on the committer's thread
   * @param fsync determines whether a timer must trigger fsyncs
   * @param onFailure called once, when the journal has failed permanently
   */
  static Props props(
      String plugin,
      Callable<JournalStore> opener,
      FsyncPolicy fsync,
      Consumer<Throwable> onFailure) {
    return Props.create(Committer.class, () -> new Committer(plugin, opener, fsync, onFailure));
  }

  /** Sends a command to a committer, or to its journal, and returns the outcome. */
  static <T> CompletionStage<T> request(
      ActorRef to, ActorRef from, Function<Promise<T>, Command> command) {
    Promise<T> result = Futures.promise();
    to.tell(command.apply(result), from);
    return FutureConverters.asJava(result.future());
  }

  @Override
  public void preStart() {
    try {
      store = opener.call();
      metrics.status(false, false);
    } catch (Exception notOpened) {
      fail(notOpened);
    }
    if (fsync instanceof FsyncPolicy.Interval(Duration every)) {
      getTimers().startTimerWithFixedDelay("force", new Command.Commit(), every);
    }
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().match(Command.class, this::receive).build();
  }

  private void receive(Command command) {
    switch (command) {
      case Command.Write<?> write -> write(write);
      case Command.Delete(String id, long to, Promise<Void> done) ->
          free(done, null, () -> store.deleteTo(id, to));
      case Command.Highest(String id, Promise<Long> answer) ->
          answer(answer, () -> store.highestSequenceNr(id));
      case Command.Locate locate -> answer(locate.answer(), () -> locate(locate));
      case Command.Erase erase ->
          free(erase.done(), Done.getInstance(), () -> store.erase(erase.persistenceId()));
      case Command.Compact compact -> compact(compact.done());
      case Command.Ask<?> ask -> ask(ask);
      case Command.Await(LiveQueries.Awaited awaited, Promise<Void> there) -> await(awaited, there);
      case Command.Commit commit -> commit();
    }
  }

  private <T> void write(Command.Write<T> write) {
    if (!admits(write.writes())) {
      write.done().complete(Try.apply(write.refused()::get));
      queueCommit(); // which cleans
      return;
    }
    gather(write.done(), write.value(), () -> store.write(write.writes()));
  }

  /** Returns whether the writes fit on the disk, and logs each change of that answer. */
  private boolean admits(List<JournalRecord.Write> writes) {
    try {
      boolean hasSpace = failure != null || store.admits(writes);
      if (hasSpace == isFull) {
        metrics.status(!hasSpace, failure != null);
        log.warning(
            hasSpace
                ? "The disk has free space again; events are accepted"
                : "The disk is full. Events are refused until space is freed; recoveries and deletions continue");
      }
      isFull = !hasSpace;
    } catch (IOException unknown) {
      isFull = false; // the write will report the error
    }
    return !isFull;
  }

  private boolean hasReserve() {
    try {
      return failure != null || store.hasReserve();
    } catch (IOException unknown) {
      return true; // the write will report the error
    }
  }

  /** Deletions and erasures may use the reserve. */
  private <T> void free(Promise<T> done, T value, DiskAction action) {
    if (hasReserve()) {
      gather(done, value, action);
    } else {
      done.failure(new DiskFullException());
    }
  }

  private Located locate(Command.Locate locate) {
    String id = locate.persistenceId();
    long[] addresses = store.addresses(id, locate.from(), locate.to(), locate.limit());
    return new Located(addresses, store.deletedTo(id), store.newReader());
  }

  private interface DiskAction {
    void run() throws IOException;
  }

  private <T> void gather(Promise<T> promise, T value, DiskAction action) {
    if (failure != null) {
      promise.failure(failure);
      return;
    }
    try {
      action.run();
    } catch (StaleWriteException stale) {
      promise.failure(stale);
      return;
    } catch (IOException | RuntimeException broken) {
      promise.failure(broken);
      fail(broken);
      return;
    }
    inFlight.add(promise);
    completions.add(() -> promise.success(value));
    if (store.gatheredBytes() >= MAX_BUFFERED_BYTES) {
      commit();
    } else {
      queueCommit();
    }
  }

  private <T> void answer(Promise<T> promise, Callable<T> request) {
    commit();
    if (failure != null) {
      promise.failure(failure);
      return;
    }
    try {
      promise.success(request.call());
    } catch (Exception unexpected) {
      promise.failure(unexpected);
    }
  }

  private <T> void ask(Command.Ask<T> ask) {
    answer(ask.answer(), () -> ask.query().run(store));
    commit(); // a consumer's progress may have made cleaning due
  }

  private void compact(Promise<Done> done) {
    commit();
    if (failure != null || !hasReserve()) {
      done.failure(failure != null ? failure : new DiskFullException());
      return;
    }
    compactions.add(done);
    try {
      store.startCompaction();
      queueCommit();
    } catch (IOException | RuntimeException broken) {
      fail(broken);
    }
  }

  private void completeCompactions() {
    if (!store.isCompacting()) {
      for (Promise<Done> done : compactions) {
        store
            .compactionFailure()
            .ifPresentOrElse(done::failure, () -> done.success(Done.getInstance()));
      }
      compactions.clear();
    }
  }

  private void queueCommit() {
    if (!commitQueued) {
      commitQueued = true;
      getSelf().tell(new Command.Commit(), getSelf());
    }
  }

  private void await(LiveQueries.Awaited awaited, Promise<Void> there) {
    commit();
    if (failure != null) {
      there.tryFailure(failure);
    } else {
      live.add(awaited, there, store);
    }
  }

  private void commit() {
    commitQueued = false;
    if (failure != null) {
      return;
    }
    try {
      long bytes = store.gatheredBytes();
      long start = metrics.nanos();
      store.commit();
      if (!completions.isEmpty()) {
        metrics.committed(completions.size(), bytes, start);
      }
      completions.forEach(Runnable::run);
      completions.clear();
      inFlight.clear();
      live.tell(store);
      if (store.maintain()) {
        queueCommit();
      }
      completeCompactions();
    } catch (IOException | RuntimeException broken) {
      fail(broken);
    }
  }

  /** Stops all further writes and notifies the application. */
  private void fail(Throwable cause) {
    if (failure == null && !isEssential) {
      refuseFromNowOn(cause);
    } else if (failure == null) {
      log.error(
          cause,
          "The journal has failed and accepts no more writes. Stop this process, fix the cause and restart. {}",
          cause.getMessage());
      metrics.status(isFull, true);
      onFailure.accept(cause);
      refuseFromNowOn(cause);
    }
  }

  /** Fails all pending and future requests. */
  private void refuseFromNowOn(Throwable cause) {
    failure = cause;
    inFlight.forEach(promise -> promise.failure(cause));
    compactions.forEach(promise -> promise.failure(cause));
    compactions.clear();
    live.fail(cause);
    inFlight.clear();
    completions.clear();
  }

  @Override
  public void postStop() {
    commit();
    try {
      if (store != null) {
        store.close();
      }
    } catch (IOException | RuntimeException broken) {
      fail(broken);
    }
    if (failure == null) {
      refuseFromNowOn(new IllegalStateException("the journal was stopped"));
    }
  }
}
