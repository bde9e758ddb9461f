package dev.troupe.journal;

import com.typesafe.config.Config;
import dev.troupe.journal.Committer.Command;
import dev.troupe.journal.pekko.JournalPlugin;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.StorageLockedException;
import dev.troupe.pekko.DirectWrite;
import dev.troupe.pekko.MovingActors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * The journal plugin {@code troupe.journal}. It serializes events and passes them to the {@code
 * Committer}.
 *
 * <p>See {@code reference.conf}. An invalid setting fails its start, naming the key.
 */
public final class LogJournal extends JournalPlugin {

  private final LoggingAdapter log = Logging.getLogger(context().system(), this);
  private final MovingActors moving = new MovingActors(log::warning);
  private final ActorRef committer;
  private final Replay replay;
  private final DiskTimeout timeout;
  private final boolean failsWhenDiskIsFull;

  /** Called by Pekko. */
  public LogJournal(Config config, String path) {
    ExtendedActorSystem system = (ExtendedActorSystem) context().system();
    JournalSettings settings = readSettings(system, config, path, "journal-plugin-fallback");
    timeout = DiskTimeout.of(system, config);
    failsWhenDiskIsFull = JournalSettings.failsWhenDiskIsFull(system.settings().config());
    committer =
        context().actorOf(committer(system, settings, settings.store(), path, log), "committer");
    replay = new Replay(committer, codec, system.dispatchers().lookup(settings.replayDispatcher()));
  }

  /**
   * Reads the settings, and reports invalid ones to the failure callback.
   *
   * @param config the plugin's section; it may come from a persistent actor rather than the
   *     system's configuration
   * @param fallback the section of Pekko's keys for this kind of plugin
   */
  static JournalSettings readSettings(
      ActorSystem system, Config config, String path, String fallback) {
    try {
      return JournalSettings.from(
          config.atPath(path).withFallback(system.settings().config()),
          path,
          "pekko.persistence." + fallback);
    } catch (IllegalArgumentException refused) {
      if (JournalSettings.isEssential(path)) {
        JournalFailureSetup.of(system).accept(refused);
      }
      throw refused;
    }
  }

  static Props committer(
      ActorSystem system,
      JournalSettings all,
      StoreSettings store,
      String path,
      LoggingAdapter log) {
    Callable<JournalStore> opener = () -> open(system, all.folder(), store, path, log::warning);
    return Committer.props(path, opener, store.log().fsync(), JournalFailureSetup.of(system))
        .withDispatcher(all.commitDispatcher());
  }

  private static JournalStore open(
      ActorSystem system,
      String folder,
      StoreSettings settings,
      String path,
      Consumer<String> warnings)
      throws IOException {
    Optional<JournalStorageSetup> given =
        system.settings().setup().get(JournalStorageSetup.class).filter(it -> it.covers(path));
    LongSupplier clock = given.map(JournalStorageSetup::nanoClock).orElse(System::nanoTime);
    try {
      JournalStore store =
          JournalStore.open(
              given.isPresent() ? given.get().journal(path) : FileStorage.open(Path.of(folder)),
              settings,
              EventCodec::tags,
              clock,
              // The committer gets the same failure as an exception, and reports it.
              poisoned -> {},
              warnings);
      if (store.holdsStates() && !settings.latestOnly()) {
        store.close();
        throw new IOException(
            "%s.folder: %s holds durable states, not events. Give the journal its own folder"
                .formatted(path, folder));
      }
      store.startEpoch(clock.getAsLong() ^ System.currentTimeMillis());
      if (given.isEmpty() && JournalSettings.isEssential(path)) {
        FolderWatch.start(system, Path.of(folder));
      }
      return store;
    } catch (StorageLockedException locked) {
      throw new IOException(path + ".folder: " + locked.getMessage(), locked);
    }
  }

  /** Forwards the requests of the read journal, and takes the writes of Raft logs. */
  @Override
  protected boolean intercepts(Object message, boolean isRecovery) {
    if (message instanceof Command) {
      committer.forward(message, context());
    }
    var direct = DirectWrite.of(message);
    direct.ifPresent(it -> perform(it, this::write));
    return message instanceof Command || direct.isPresent();
  }

  @Override
  protected CompletionStage<Iterable<Optional<Exception>>> write(Iterable<AtomicWrite> messages) {
    List<JournalRecord.Write> writes = new ArrayList<>();
    List<Optional<Exception>> rejections = new ArrayList<>();
    long bytes = 0;
    for (AtomicWrite message : messages) {
      try {
        JournalRecord.Write write = encode(message);
        bytes += write.requireFitsAfter(bytes);
        writes.add(write);
        rejections.add(Optional.empty());
      } catch (Exception notSerializable) {
        rejections.add(Optional.of(notSerializable));
      }
    }
    Supplier<Iterable<Optional<Exception>>> refused = () -> diskFull(rejections.size());
    return request(done -> new Command.Write<>(writes, rejections, refused, done));
  }

  private <T> CompletionStage<T> request(Function<Promise<T>, Command> command) {
    return timeout.appliedTo(Committer.request(committer, self(), command));
  }

  private List<Optional<Exception>> diskFull(int writes) {
    var full = new DiskFullException();
    if (failsWhenDiskIsFull) {
      throw new UncheckedIOException(full.getMessage(), full);
    }
    return Collections.nCopies(writes, Optional.of(full));
  }

  private JournalRecord.Write encode(AtomicWrite message) {
    List<byte[]> events = new ArrayList<>();
    long now = System.currentTimeMillis();
    for (PersistentRepr event : CollectionConverters.asJava(message.payload())) {
      if (event.sequenceNr() != message.lowestSequenceNr() + events.size()) {
        throw new IllegalArgumentException(
            "the sequence numbers of an atomic write of %s have a gap before %d"
                .formatted(message.persistenceId(), event.sequenceNr()));
      }
      // Persistent actors leave the timestamp at 0; a migration passes the original one.
      events.add(codec.encode(event.timestamp() == 0 ? event.withTimestamp(now) : event));
    }
    return new JournalRecord.Write(message.persistenceId(), message.lowestSequenceNr(), events);
  }

  @Override
  protected CompletionStage<Void> delete(String id, long upTo) {
    return request(done -> new Command.Delete(id, upTo, done));
  }

  @Override
  protected CompletionStage<Long> highest(String persistenceId) {
    moving.starts(persistenceId, sender());
    return request(done -> new Command.Highest(persistenceId, done));
  }

  @Override
  protected CompletionStage<Void> replay(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> visitor) {
    return FutureConverters.asJava(
        replay.run(new Replay.Range(persistenceId, from, to, max), visitor));
  }
}
