package dev.troupe.transactions.passivation;

import dev.troupe.core.Wire;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.Rows;
import dev.troupe.text.Texts;
import dev.troupe.transactions.passivation.Passivation.Continuation;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;
import org.apiguardian.api.API;

/**
 * Keeps the items of one actor that are not in its heap: in rows where the journal has them, and
 * otherwise in pages. The actor fails with its children, runs each {@link Continuation} as a
 * command, and calls {@link #maintain} after its writes.
 *
 * @param <S> the actor's state, which applies {@link ItemsMoved} and {@link Pages.Rewritten}
 */
@API(status = API.Status.INTERNAL)
public final class ItemStore<S> {
  /**
   * The actor's items. An idle item may be needed again, and a finished one is only kept for a
   * time.
   */
  public interface Items<S> extends Passivation.Items<S> {
    RowState rows(S state);

    /** Returns the time by which finished items age. It does not jump with {@link #now}. */
    long runningMillis();

    /**
     * Returns whether the actor has a use for rows, and every node that may run it can read them.
     */
    boolean wantsRows(S state);

    /** Returns an idle item as its row stores it. */
    default Item encodeIdle(S state, String key) {
      return encode(state, key);
    }

    /** Returns an item of a page as its row stores it. */
    default Item fromPage(Item item) {
      return item;
    }

    /** Returns the keys of the finished items in the heap, the oldest first. */
    default Stream<String> finished(S state) {
      return Stream.empty();
    }

    /** Returns whether enough items have finished to be worth a write. */
    default boolean hasManyFinished(S state) {
      return false;
    }

    /**
     * Returns the item, unless it is no longer finished. In place of a due time, it has that of its
     * end.
     */
    default Optional<Item> encodeFinished(S state, String key) {
      return Optional.empty();
    }

    /** Returns for how long a finished item is kept. */
    default long ttlMillis() {
      return 0;
    }
  }

  /**
   * An item that is not in the heap.
   *
   * @param row empty if it is in a page
   */
  public record Stored(Item item, Optional<Row> row) {
    public boolean isFinished() {
      return row.filter(it -> it.key().startsWith(ItemRows.FINISHED)).isPresent();
    }
  }

  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);

  private final OwnerActor<S> actor;
  private final Items<S> items;
  private final Passivation<S> pages;
  private final Optional<Rows> journal;
  private final int maxIdle;

  /** The commands that wait until the rows are verified or imported. */
  private final List<Continuation<S>> deferred = new ArrayList<>();

  private Optional<RowItems<S>> rows = Optional.empty();
  private boolean isOpening;
  private long nextProbe = Long.MIN_VALUE;

  /**
   * Creates the store of an actor that is starting.
   *
   * @param toMessage wraps a continuation for the actor
   * @param maxIdle the number of idle items that stay in the heap
   */
  public <M> ItemStore(
      PersistentActor<M, Wire, S> owner,
      ActorContext<M> context,
      TimerScheduler<M> timers,
      EffectFactories<Wire, S> effects,
      Items<S> items,
      Function<Continuation<S>, M> toMessage,
      int maxIdle) {
    this.actor =
        new OwnerActor<>(
            context,
            owner.persistenceId().id(),
            owner.journalPluginId(),
            effects,
            it -> context.getSelf().tell(toMessage.apply(it)),
            (it, delay) -> timers.startSingleTimer("rows", toMessage.apply(it), delay));
    this.items = items;
    this.pages =
        new Passivation<>(
            context, timers, owner.persistenceId(), effects, items, toMessage, maxIdle);
    this.journal = Rows.of(context.getSystem(), actor.journal());
    this.maxIdle = maxIdle;
  }

  /**
   * Looks up items that are not in the heap.
   *
   * @param again handles the command from its start, because the state can change during a read
   * @param next receives one of the items that exist, an idle one before a finished one
   */
  public Effect<Wire, S> find(
      S state,
      List<String> keys,
      Continuation<S> again,
      Function<Optional<Stored>, Effect<Wire, S>> next) {
    if (keys.isEmpty()) {
      return next.apply(Optional.empty());
    }
    if (mustOpen(state)) {
      return defer(again);
    }
    Supplier<Effect<Wire, S>> inPages =
        () ->
            pages.find(
                state,
                keys,
                again,
                found ->
                    next.apply(
                        found.stream().findFirst().map(it -> new Stored(it, Optional.empty()))));
    return rows.isEmpty()
        ? inPages.get()
        : rows.get()
            .reader
            .get(
                rowKeys(items.rows(state), keys),
                again,
                found -> {
                  var first =
                      found.stream()
                          .filter(
                              it ->
                                  it.epoch() == Row.PERMANENT
                                      || it.epoch() > items.rows(state).expiredEpoch())
                          .map(it -> new Stored(ItemRows.item(it), Optional.of(it)))
                          .findFirst();
                  return first.isPresent() ? next.apply(first) : inPages.get();
                });
  }

  private static List<String> rowKeys(RowState stored, List<String> keys) {
    var wanted = new ArrayList<String>();
    for (String key : keys) {
      if (Item.fits(key) && stored.items() > 0) {
        wanted.add(ItemRows.IDLE + key);
      }
      if (Item.fits(key) && !stored.epochEnds().isEmpty()) {
        wanted.add(ItemRows.FINISHED + key);
      }
    }
    return wanted;
  }

  /**
   * Like {@link #find}, for the first idle items above a key. It may pass on more than the limit.
   */
  public Effect<Wire, S> list(
      S state,
      String after,
      int limit,
      Continuation<S> again,
      BiFunction<S, List<Item>, Effect<Wire, S>> next) {
    if (mustOpen(state)) {
      return defer(again);
    }
    BiFunction<S, List<Row>, Effect<Wire, S>> withPages =
        (later, inRows) ->
            pages.list(
                later,
                after,
                limit,
                again,
                inPages ->
                    next.apply(
                        later,
                        Stream.concat(inRows.stream().map(ItemRows::item), inPages.stream())
                            .toList()));
    return limit == 0 || items.rows(state).items() == 0
        ? withPages.apply(state, List.of())
        : rows.orElseThrow()
            .reader
            .scan(
                ItemRows.IDLE,
                ItemRows.IDLE + Texts.cut(after, Row.MAX_KEY_LENGTH),
                limit,
                withPages);
  }

  /** Brings an item back into the heap, and continues. */
  public Effect<Wire, S> activate(S state, Stored found, Continuation<S> next) {
    return found.row().isEmpty()
        ? pages.activate(List.of(found.item()), next)
        : rows.orElseThrow()
            .activate(state, List.of(found.row().get()))
            .thenRun(() -> actor.later(next));
  }

  /** Starts to activate what is due or to store what is too much, unless that is in progress. */
  public void maintain(S state) {
    if (rows.isPresent()) {
      rows.get().maintain(state);
    } else if (mustOpen(state)) {
      open();
    } else {
      pages.maintain(state);
      if (journal.isPresent() && items.wantsRows(state) && items.runningMillis() > nextProbe) {
        nextProbe = Long.MAX_VALUE;
        actor.await(
            journal.get().isAvailable(actor.id()).exceptionally(failure -> false),
            (later, isAvailable) -> probed(isAvailable));
      }
    }
  }

  /** Returns when the first stored item is due. That is now while items are being moved. */
  public Optional<Instant> nextDue(S state, Instant now) {
    if (mustOpen(state) || pages.isBusy() || rows.filter(RowItems::isBusy).isPresent()) {
      return Optional.of(now);
    }
    return Stream.concat(
            items.pages(state).nextDue().map(Pages.Page::due).stream(),
            rows.map(it -> it.nextWork(state)).stream())
        .filter(it -> it < Long.MAX_VALUE)
        .min(Long::compare)
        .map(Instant::ofEpochMilli);
  }

  /** Makes the next {@link #maintain} start its timer again. */
  public void clockJumped() {
    pages.forgetTimer();
    rows.ifPresent(RowItems::forgetTimer);
  }

  private Effect<Wire, S> probed(boolean isAvailable) {
    if (isAvailable) {
      pages.retire(this::useRows);
    } else {
      nextProbe = items.runningMillis() + PROBE_INTERVAL.toMillis();
    }
    return actor.effects().none();
  }

  private boolean mustOpen(S state) {
    return rows.isEmpty() && items.rows(state).inUse();
  }

  private Effect<Wire, S> defer(Continuation<S> again) {
    deferred.add(again);
    open();
    return actor.effects().none();
  }

  /** Finds out whether the journal has the rows that the recovered state expects. */
  private void open() {
    if (!isOpening) {
      isOpening = true;
      String noRows = "-";
      actor.await(
          journal
              .map(
                  it ->
                      it.scan(Rows.Reader.linearizable(actor.id()), noRows, "", 1)
                          .thenApply(Rows.Page::version))
              .orElse(CompletableFuture.completedStage(0L)),
          (state, version) ->
              version == 0
                  ? new RowImport<>(actor, items, pages, this::opened).next(state)
                  : useRows(state));
    }
  }

  private Effect<Wire, S> useRows(S state) {
    var reader = new RowReader<>(journal.orElseThrow(), actor, items.rows(state).version());
    rows =
        Optional.of(new RowItems<>(reader, actor, items, pages, maxIdle, items.rows(state).age()));
    return actor.effects().none().thenRun(this::opened);
  }

  private void opened(S state) {
    deferred.forEach(actor::later);
    deferred.clear();
    maintain(state);
  }
}
