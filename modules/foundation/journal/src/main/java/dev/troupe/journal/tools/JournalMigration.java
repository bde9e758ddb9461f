package dev.troupe.journal.tools;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Copies persistent actors from any Pekko Persistence plugins to any others, and verifies the copy
 * by reading it back.
 *
 * <p>The {@code copy} methods need stopped actors, compare everything, and never replace data of
 * the target. The {@code sync} methods can run while the source is in use, and copy only what has
 * changed. The ActorSystem needs both sets of plugins and the serializers. The source is not
 * changed. After a failure, run the migration again.
 *
 * <p>The target assigns new query offsets, and orders events of different ids differently. Rebuild
 * views, and let outboxes finish before the migration.
 *
 * <p>Sagas keep some data in rows of the cluster journal. Those are copied with their id, all of
 * them whenever one has changed, and the sagas import them when they first start on the target.
 *
 * <p>For a short stop, use {@code syncEvents} and {@code syncStates}. They run while the source is
 * in use (an embedded source: in the same process), and copy only the events, deletions, snapshots
 * and states that have changed:
 *
 * <ol>
 *   <li>Note the source's query offset, and sync all ids.
 *   <li>Note the offset again, and sync the ids that changed after the previous one. Repeat until a
 *       run is short.
 *   <li>Stop the actors, sync once more, and start them on the target. A later sync fails rather
 *       than overwrite their events or states.
 * </ol>
 *
 * <p>Queries by offset omit erasures, deleted events, and JDBC's deleted states. Track those ids
 * yourself, or pass all ids: an unchanged one costs a few reads. Erase an entity on both sides.
 *
 * <p>A migration copies eight ids at a time in pages of 100 events, whatever their size, and holds
 * each page twice. With events of megabytes, give it heap for 1,600 of them, and raise the target's
 * {@code circuit-breaker.call-timeout} to fit the write of a page.
 */
public final class JournalMigration {

  /**
   * Where event-sourced actors keep their data. Event adapters of the journal are applied; for an
   * exact copy, use a plugin section without any.
   *
   * @param journal the plugin id of the journal
   * @param snapshotStore the plugin id of the snapshot store; {@code
   *     pekko.persistence.no-snapshot-store} if the actors take no snapshots
   */
  public record Plugins(String journal, String snapshotStore) {}

  /** The numbers of persistence ids, events and snapshots that were verified in the target. */
  public record Result(long ids, long events, long snapshots) {

    private Result plus(Result other) {
      return new Result(ids + other.ids, events + other.events, snapshots + other.snapshots);
    }
  }

  static final int PARALLEL_IDS = 8;

  private JournalMigration() {}

  /**
   * Copies the events, the highest sequence number and the latest snapshot of each id. Metadata is
   * copied too. Timestamps are passed on; Troupe's journals keep them, while other plugins may set
   * their own.
   *
   * @param ids the persistence ids, usually from the source's {@code currentPersistenceIds()}. That
   *     query of {@code pekko-persistence-jdbc} omits ids whose events are all deleted, so select
   *     its ids with SQL
   * @param tags returns the tags for a persistence id and an event, as the actor's {@code tagsFor}
   *     does; Pekko has no way to read them from a journal
   * @return fails with {@link IllegalStateException} if the copy of an id differs from its source
   */
  public static CompletionStage<Result> copyEvents(
      Source<String, ?> ids,
      Plugins from,
      Plugins to,
      BiFunction<String, Object, Set<String>> tags,
      ClassicActorSystemProvider system) {
    var classic = (ExtendedActorSystem) system.classicSystem();
    return ids.mapAsyncUnordered(
            PARALLEL_IDS, id -> new EntityMigration(id, from, to, tags, classic).run())
        .runFold(new Result(0, 0, 0), Result::plus, system);
  }

  /**
   * Copies the events, deletions and latest snapshot that the target lacks, while the source may be
   * in use. Repeat it, the last time with the actors stopped, and only then start them on the
   * target. An unchanged id costs a few reads, whatever its number of events. The parameters are
   * those of {@link #copyEvents}.
   *
   * @param ids all ids at first; later at least those that have changed since the last successful
   *     run started. No id may occur twice
   * @return the numbers of ids visited, and of events and snapshots written; fails with {@link
   *     IllegalStateException} if the last event of an id in the target is not the source's
   */
  public static CompletionStage<Result> syncEvents(
      Source<String, ?> ids,
      Plugins from,
      Plugins to,
      BiFunction<String, Object, Set<String>> tags,
      ClassicActorSystemProvider system) {
    var classic = (ExtendedActorSystem) system.classicSystem();
    var source =
        new Plugins(readOnly(from.journal(), classic), readOnly(from.snapshotStore(), classic));
    return ids.mapAsyncUnordered(
            PARALLEL_IDS, id -> new EntityMigration(id, source, to, tags, classic).sync())
        .runFold(new Result(0, 0, 0), Result::plus, system);
  }

  /** Reading through the cluster journal's ordinary plugins would fence the running actors. */
  private static String readOnly(String plugin, ExtendedActorSystem system) {
    String variant = plugin + "-read-only";
    return system.settings().config().hasPath(variant) ? variant : plugin;
  }

  /**
   * Copies the durable state of each id, except deleted ones. Each gets revision 1 in the target,
   * because stores accept no other first revision.
   *
   * @param ids the persistence ids, usually from the source's {@code currentPersistenceIds}
   * @param from the plugin id of the source
   * @param to the plugin id of the target
   * @param tag returns the tag for a persistence id and a state; empty for none
   * @return the number of states verified in the target; fails with {@link IllegalStateException}
   *     if the copy of one differs from its source
   */
  public static CompletionStage<Long> copyStates(
      Source<String, ?> ids,
      String from,
      String to,
      BiFunction<String, Object, String> tag,
      ClassicActorSystemProvider system) {
    return new StateMigration(tag, Optional.empty(), system).run(ids, from, to);
  }

  /**
   * Like {@link #copyStates}, but replaces or deletes each state of the target that differs from
   * the source, which may be in use. Repeat it, the last time with the actors stopped. It fails
   * rather than replace a state that an actor has changed in the target.
   *
   * @param ids as for {@link #syncEvents}, including those of deleted states
   * @param progress a file that records each id and its revision in the target, and is read into
   *     memory. The first run creates it; pass the same one to every run
   */
  public static CompletionStage<Long> syncStates(
      Source<String, ?> ids,
      String from,
      String to,
      BiFunction<String, Object, String> tag,
      Path progress,
      ClassicActorSystemProvider system) {
    var synced = Optional.of(new SyncedRevisions(progress));
    return new StateMigration(tag, synced, system).run(ids, from, to);
  }
}
