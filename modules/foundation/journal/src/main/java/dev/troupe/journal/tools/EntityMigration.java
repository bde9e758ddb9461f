package dev.troupe.journal.tools;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.journal.rows.Rows;
import dev.troupe.journal.tools.JournalMigration.Plugins;
import dev.troupe.journal.tools.JournalMigration.Result;
import dev.troupe.pekko.PluginClient;
import dev.troupe.pekko.PluginClient.Replayed;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.Option;

/**
 * Copies one id's events, highest sequence number and latest snapshot. Each step compares what the
 * target has already, writes the rest, and reads it back.
 */
final class EntityMigration {

  private static final int PAGE_EVENTS = 100;

  /**
   * Written and deleted again, since plugins have no other way to set a highest sequence number.
   */
  private static final String PLACEHOLDER = "deleted before the migration";

  private static final CompletionStage<Done> DONE =
      CompletableFuture.completedStage(Done.getInstance());

  private record Side(ActorRef journal, ActorRef snapshots) {
    static Side of(Plugins plugins, Persistence persistence) {
      return new Side(
          PluginClient.journal(persistence, plugins.journal()),
          PluginClient.snapshotStore(persistence, plugins.snapshotStore()));
    }
  }

  private final String id;
  private final Side source;
  private final Side target;
  private final BiFunction<String, Object, Set<String>> tags;
  private final Serialization serialization;
  private final PluginClient client;
  private final Optional<RowMigration> rows;

  EntityMigration(
      String id,
      Plugins from,
      Plugins to,
      BiFunction<String, Object, Set<String>> tags,
      ExtendedActorSystem system) {
    this.id = id;
    this.source = Side.of(from, Persistence.get(system));
    this.target = Side.of(to, Persistence.get(system));
    this.tags = tags;
    this.serialization = SerializationExtension.get(system);
    this.client = new PluginClient(system);
    this.rows =
        Rows.of(Adapter.toTyped(system), from.journal())
            .map(it -> new RowMigration(it, id, client, target.journal()));
  }

  CompletionStage<Result> run() {
    return client.stopAfter(
        copyEvents(1, 0)
            .thenCompose(
                events -> copySnapshot().thenApply(snapshots -> new Result(1, events, snapshots)))
            .thenCompose(this::copyRows));
  }

  /**
   * Copies what has changed, while the source may be in use. The snapshot is read last, so that it
   * covers every deletion that the earlier steps have met.
   */
  CompletionStage<Result> sync() {
    return client.stopAfter(
        readFirstOfTarget()
            .thenApply(Replayed::highest)
            .thenCompose(present -> syncEvents(Math.max(1, present), present, Long.MAX_VALUE, 0))
            .thenCompose(
                events ->
                    syncDeletions()
                        .thenCompose(done -> syncSnapshot())
                        .thenApply(snapshots -> new Result(1, events, snapshots)))
            .thenCompose(this::copyRows));
  }

  /**
   * Returns the number of events written. The first page overlaps the target by one event, which
   * detects another writer.
   *
   * @param present the target's highest sequence number before this run
   * @param end fixed by the first page, so that a busy actor cannot prolong the run
   */
  private CompletionStage<Long> syncEvents(long from, long present, long end, long copied) {
    return readSource(from, PAGE_EVENTS)
        .thenCompose(
            page -> {
              require(
                  present <= page.highest(),
                  "the target has more events than the source. If the id was erased in the source, erase it in the target too");
              List<PersistentRepr> events = page.events();
              if (events.isEmpty()) {
                return copyHighest(Math.max(from, present + 1), page.highest())
                    .thenApply(done -> copied);
              }
              long next = events.getLast().sequenceNr() + 1;
              long last = Math.min(end, page.highest());
              long total = copied + events.stream().filter(it -> it.sequenceNr() > present).count();
              return copyPage(events.getFirst().sequenceNr(), events)
                  .thenCompose(
                      done ->
                          next > last
                              ? CompletableFuture.completedStage(total)
                              : syncEvents(next, present, last, total));
            });
  }

  private CompletionStage<Result> copyRows(Result result) {
    return rows.map(RowMigration::run).orElse(DONE).thenApply(done -> result);
  }

  private CompletionStage<Done> syncDeletions() {
    return readSource(1, 1)
        .thenCompose(original -> readFirstOfTarget().thenCompose(copy -> deleteAs(original, copy)));
  }

  private CompletionStage<Done> deleteAs(Replayed original, Replayed copy) {
    long to = Math.min(deletedTo(original), copy.highest());
    return to > deletedTo(copy) ? client.deleteEvents(target.journal(), id, to) : DONE;
  }

  private CompletionStage<Replayed> readFirstOfTarget() {
    return client.replay(target.journal(), id, 1, 1);
  }

  private static long deletedTo(Replayed start) {
    return start.events().isEmpty() ? start.highest() : start.events().getFirst().sequenceNr() - 1;
  }

  private CompletionStage<Integer> syncSnapshot() {
    return client
        .latestSnapshot(source.snapshots(), id)
        .thenCompose(this::isLatestOfTarget)
        .thenCompose(
            isCopied ->
                isCopied
                    ? completedStage(0)
                    : client
                        .deleteSnapshots(target.snapshots(), id)
                        .thenCompose(done -> copySnapshot()));
  }

  private CompletionStage<Boolean> isLatestOfTarget(Optional<SelectedSnapshot> snapshot) {
    return client.latestSnapshot(target.snapshots(), id).thenApply(it -> isSame(snapshot, it));
  }

  private CompletionStage<Replayed> readSource(long from, int max) {
    return client.replay(source.journal(), id, from, max);
  }

  /** Returns the number of events that the target has in the end. */
  private CompletionStage<Long> copyEvents(long from, long copied) {
    return readSource(from, PAGE_EVENTS)
        .thenCompose(
            page -> {
              List<PersistentRepr> events = page.events();
              if (events.isEmpty()) {
                return copyHighest(from, page.highest()).thenApply(done -> copied);
              }
              return copyPage(from, events)
                  .thenCompose(
                      done ->
                          copyEvents(events.getLast().sequenceNr() + 1, copied + events.size()));
            });
  }

  private CompletionStage<Done> copyPage(long from, List<PersistentRepr> events) {
    require(
        events.stream().mapToLong(PersistentRepr::sequenceNr).distinct().count() == events.size(),
        "an event adapter of the source splits its events. Use a plugin section without adapters");
    return readTarget(from)
        .thenCompose(
            present -> {
              int count = present.events().size();
              require(
                  isPrefix(present.events(), events), "the target has other events for this id");
              if (count == events.size()) {
                return DONE;
              }
              require(
                  present.highest() < events.get(count).sequenceNr(),
                  "the target has deleted events of this id");
              return client.write(
                  target.journal(),
                  events.stream().skip(count).map(event -> List.of(withTags(event))).toList());
            })
        .thenCompose(done -> readTarget(from))
        .thenApply(
            written -> {
              require(
                  written.events().size() == events.size() && isPrefix(written.events(), events),
                  "the target returns other events than were written, from sequence number "
                      + from);
              return Done.getInstance();
            });
  }

  /** The source has no events from {@code from} on, but may have had some. */
  private CompletionStage<Done> copyHighest(long from, long highest) {
    var placeholder =
        PersistentRepr.apply(PLACEHOLDER, highest, id, "", false, ActorRef.noSender(), "migration");
    return readTarget(from)
        .thenCompose(
            present -> {
              require(
                  present.highest() <= highest && isPrefix(present.events(), List.of(placeholder)),
                  "the target has other events for this id");
              if (highest < from) {
                return DONE;
              }
              var written =
                  present.highest() < highest
                      ? client.write(target.journal(), List.of(List.of(placeholder)))
                      : DONE;
              return written.thenCompose(
                  done -> client.deleteEvents(target.journal(), id, highest));
            })
        .thenCompose(done -> readTarget(from))
        .thenApply(
            written -> {
              require(
                  written.highest() == highest && written.events().isEmpty(),
                  "the target does not keep the highest sequence number " + highest);
              return Done.getInstance();
            });
  }

  /** Returns the number of snapshots that were copied. */
  private CompletionStage<Integer> copySnapshot() {
    return client
        .latestSnapshot(source.snapshots(), id)
        .thenCompose(
            latest ->
                latest
                    .map(snapshot -> client.saveSnapshot(target.snapshots(), snapshot))
                    .orElse(DONE)
                    .thenCompose(done -> isLatestOfTarget(latest))
                    .thenApply(
                        isCopied -> {
                          require(isCopied, "the target returns another snapshot than the source");
                          return latest.isPresent() ? 1 : 0;
                        }));
  }

  private CompletionStage<Replayed> readTarget(long from) {
    return client.replay(target.journal(), id, from, PAGE_EVENTS);
  }

  private PersistentRepr withTags(PersistentRepr event) {
    return tagged(event, tags.apply(id, event.payload()));
  }

  static PersistentRepr tagged(PersistentRepr event, Set<String> own) {
    return own.isEmpty() ? event : event.withPayload(new Tagged(event.payload(), own));
  }

  private boolean isPrefix(List<PersistentRepr> prefix, List<PersistentRepr> all) {
    boolean isPrefix = prefix.size() <= all.size();
    for (int i = 0; isPrefix && i < prefix.size(); i++) {
      PersistentRepr one = prefix.get(i);
      PersistentRepr other = all.get(i);
      isPrefix =
          one.sequenceNr() == other.sequenceNr()
              && isSame(one.payload(), other.payload(), serialization)
              && isSame(one.metadata(), other.metadata());
    }
    return isPrefix;
  }

  private boolean isSame(Optional<SelectedSnapshot> one, Optional<SelectedSnapshot> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return one.isEmpty() == other.isEmpty();
    }
    return one.get().metadata().sequenceNr() == other.get().metadata().sequenceNr()
        && isSame(one.get().snapshot(), other.get().snapshot(), serialization)
        && isSame(one.get().metadata().metadata(), other.get().metadata().metadata());
  }

  private boolean isSame(Option<Object> one, Option<Object> other) {
    return one.isDefined() && other.isDefined()
        ? isSame(one.get(), other.get(), serialization)
        : one.isDefined() == other.isDefined();
  }

  /** Compares the serialized bytes too, since a class need not implement {@code equals}. */
  static boolean isSame(Object one, Object other, Serialization serialization) {
    return one.equals(other)
        || one.getClass() == other.getClass()
            && Arrays.equals(
                serialization.serialize(one).get(), serialization.serialize(other).get());
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalStateException("cannot migrate %s: %s".formatted(id, problem));
    }
  }
}
