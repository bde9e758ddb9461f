package dev.troupe.pekko;

import static scala.jdk.javaapi.CollectionConverters.asScala;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol.DeleteMessagesTo;
import org.apache.pekko.persistence.JournalProtocol.RecoverySuccess;
import org.apache.pekko.persistence.JournalProtocol.ReplayMessages;
import org.apache.pekko.persistence.JournalProtocol.ReplayMessagesFailure;
import org.apache.pekko.persistence.JournalProtocol.ReplayedMessage;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageFailure;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageRejected;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageSuccess;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol.DeleteSnapshots;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshot;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotFailed;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotResult;
import org.apache.pekko.persistence.SnapshotProtocol.SaveSnapshot;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apiguardian.api.API;
import scala.jdk.javaapi.OptionConverters;

/**
 * Lets an actor use the journal and the snapshot store of one persistence id directly. The actor
 * receives the plugins' replies, and passes them to {@link #translate}.
 */
@API(status = API.Status.INTERNAL)
public record PluginAccess(String id, ActorRef self, ActorRef journal, ActorRef snapshots) {

  /** The class with which a persistent actor fails if its journal does. */
  public static final Class<? extends RuntimeException> FAILURE = JournalFailureException.class;

  public record SnapshotLoaded(Optional<SelectedSnapshot> snapshot) {}

  public record Replayed(PersistentRepr event) {}

  public record ReplayCompleted(long highestSequenceNr) {}

  public record Written(PersistentRepr event) {}

  public record Rejected(long sequenceNr, Throwable cause) {}

  /**
   * @param action completes the words "could not"
   */
  public record Failed(String action, Throwable cause) {}

  /** An empty plugin id stands for the system's default. */
  public static PluginAccess of(
      ActorContext<?> actor, String id, String journal, String snapshots) {
    var persistence = Persistence.get(actor.getSystem());
    return new PluginAccess(
        id,
        Adapter.toClassic(actor.getSelf()),
        persistence.journalFor(journal, ConfigFactory.empty()),
        persistence.snapshotStoreFor(snapshots, ConfigFactory.empty()));
  }

  public static Config journalConfig(ActorContext<?> actor, String journal) {
    return Persistence.get(actor.getSystem()).journalConfigFor(journal, ConfigFactory.empty());
  }

  public static RuntimeException failure(String message, Throwable cause) {
    return new JournalFailureException(message, cause);
  }

  /** Replaces a reply that is internal to Pekko with one of the records above. */
  public static Object translate(Object message) {
    return switch (message) {
      case WriteMessageSuccess it -> new Written(it.persistent());
      case ReplayedMessage it -> new Replayed(it.persistent());
      case RecoverySuccess it -> new ReplayCompleted(it.highestSequenceNr());
      case LoadSnapshotResult it -> new SnapshotLoaded(OptionConverters.toJava(it.snapshot()));
      case WriteMessageRejected it -> new Rejected(it.message().sequenceNr(), it.cause());
      case WriteMessageFailure it -> new Failed("write", it.cause());
      case ReplayMessagesFailure it -> new Failed("replay", it.cause());
      case LoadSnapshotFailed it -> new Failed("load the snapshot of", it.cause());
      default -> message;
    };
  }

  public PluginAccess replyingTo(ActorContext<?> other) {
    return replyingTo(other.getSelf());
  }

  public PluginAccess replyingTo(org.apache.pekko.actor.typed.ActorRef<?> other) {
    return new PluginAccess(id, Adapter.toClassic(other), journal, snapshots);
  }

  /** The actor must await the replies before its next write. */
  public void writeAtomically(List<PersistentRepr> events) {
    journal.tell(DirectWrite.request(new AtomicWrite(asScala(events).toList()), self), self);
  }

  public void replay(long from, long to) {
    journal.tell(new ReplayMessages(from, to, Long.MAX_VALUE, id, self), self);
  }

  public void deleteEvents(long upTo) {
    journal.tell(new DeleteMessagesTo(id, upTo, self), self);
  }

  public void loadSnapshot() {
    snapshots.tell(new LoadSnapshot(id, SnapshotSelectionCriteria.latest(), Long.MAX_VALUE), self);
  }

  public void saveSnapshot(long sequenceNr, Object state) {
    snapshots.tell(new SaveSnapshot(SnapshotMetadata.apply(id, sequenceNr), state), self);
  }

  /** Both sequence numbers are inclusive. */
  public void deleteSnapshots(long from, long to) {
    var range = SnapshotSelectionCriteria.create(to, Long.MAX_VALUE, from, 0);
    snapshots.tell(new DeleteSnapshots(id, range), self);
  }
}
