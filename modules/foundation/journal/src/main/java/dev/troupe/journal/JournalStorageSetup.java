package dev.troupe.journal;

import dev.troupe.log.storage.Storage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.setup.Setup;
import org.apiguardian.api.API;

/**
 * Replaces the configured folders and {@code System.nanoTime} for an ActorSystem's journals and
 * snapshot stores. For simulations, tests and measuring disk use.
 */
public final class JournalStorageSetup extends Setup {

  private final Function<String, Storage> journals;
  private final Function<String, Storage> snapshots;
  private final LongSupplier nanoClock;
  private final boolean coversGossip;

  /**
   * For a system with one journal and one snapshot store.
   *
   * @param journal the journal's folder
   * @param snapshots the snapshot store's folder, another one
   * @param nanoClock a monotonic clock in nanoseconds
   */
  public JournalStorageSetup(Storage journal, Storage snapshots, LongSupplier nanoClock) {
    this.journals = plugin -> journal;
    this.snapshots = plugin -> snapshots;
    this.coversGossip = false;
    this.nanoClock = nanoClock;
  }

  /**
   * For a system with several journals or snapshot stores.
   *
   * @param folders returns the folder for a plugin id, such as {@code troupe.journal} or {@code
   *     troupe.snapshot-store}
   * @param nanoClock a monotonic clock in nanoseconds
   */
  public JournalStorageSetup(Function<String, Storage> folders, LongSupplier nanoClock) {
    this(folders, nanoClock, false);
  }

  /**
   * Like that constructor, for a function that also has a folder for {@code troupe.gossip-journal}.
   */
  @API(status = API.Status.INTERNAL)
  public static JournalStorageSetup withGossip(
      Function<String, Storage> folders, LongSupplier nanoClock) {
    return new JournalStorageSetup(folders, nanoClock, true);
  }

  private JournalStorageSetup(
      Function<String, Storage> folders, LongSupplier nanoClock, boolean coversGossip) {
    this.journals = folders;
    this.snapshots = folders;
    this.coversGossip = coversGossip;
    this.nanoClock = nanoClock;
  }

  /**
   * Gossip must not lock a folder that is meant for another journal, so it keeps its configured
   * one.
   */
  boolean covers(String plugin) {
    return coversGossip || JournalSettings.isEssential(plugin);
  }

  /** The folder of {@code troupe.journal}. */
  public Storage journal() {
    return journal("troupe.journal");
  }

  /** The folder of the journal with this plugin id. */
  public Storage journal(String plugin) {
    return journals.apply(plugin);
  }

  /** The folder of {@code troupe.snapshot-store}. */
  public Storage snapshots() {
    return snapshots("troupe.snapshot-store");
  }

  /** The folder of the snapshot store with this plugin id. */
  public Storage snapshots(String plugin) {
    return snapshots.apply(plugin);
  }

  /** A monotonic clock in nanoseconds. */
  public LongSupplier nanoClock() {
    return nanoClock;
  }
}
