package dev.troupe.pekko;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Status;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.journal.IdentityEventAdapters$;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Talks to journal and snapshot plugins in the role of a persistent actor. Send one request at a
 * time, and none after a failure.
 */
@API(status = API.Status.INTERNAL)
public final class PluginClient {

  /**
   * A page of an id's events.
   *
   * @param highest the highest sequence number ever written, even if that event is deleted
   */
  public record Replayed(List<PersistentRepr> events, long highest) {}

  private record Request(ActorRef plugin, Object message, Predicate<Object> isLastReply) {}

  private record Replies(List<Object> all) {}

  public static final EventAdapters NO_ADAPTERS = IdentityEventAdapters$.MODULE$;

  private static final AtomicLong CLIENTS = new AtomicLong();
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ExtendedActorSystem system;
  private final ActorRef actor;

  public PluginClient(ExtendedActorSystem system) {
    this(system, "plugin-client-" + CLIENTS.incrementAndGet());
  }

  /** Creates a client whose actor has this name, which must be unique. */
  public PluginClient(ExtendedActorSystem system, String name) {
    this.system = system;
    this.actor = system.systemActorOf(Props.create(Collector.class, Collector::new), name);
  }

  public static ActorRef journal(Persistence persistence, String plugin) {
    return persistence.journalFor(plugin, ConfigFactory.empty());
  }

  public static ActorRef snapshotStore(Persistence persistence, String plugin) {
    return persistence.snapshotStoreFor(plugin, ConfigFactory.empty());
  }

  public static EventAdapters adapters(Persistence persistence, String plugin) {
    return persistence.adaptersFor(plugin, ConfigFactory.empty());
  }

  public CompletionStage<Replayed> replay(ActorRef journal, String id, long from, int max) {
    var message = new JournalProtocol.ReplayMessages(from, Long.MAX_VALUE, max, id, actor);
    return ask(journal, message, JournalProtocol.RecoverySuccess.class::isInstance)
        .thenApply(
            replies ->
                new Replayed(
                    replies.subList(0, replies.size() - 1).stream()
                        .map(reply -> ((JournalProtocol.ReplayedMessage) reply).persistent())
                        .toList(),
                    ((JournalProtocol.RecoverySuccess) replies.getLast()).highestSequenceNr()));
  }

  /** Writes groups of events of one id, each group atomically. */
  public CompletionStage<Done> write(ActorRef journal, List<List<PersistentRepr>> groups) {
    List<PersistentEnvelope> writes = new ArrayList<>();
    groups.forEach(
        group -> writes.add(new AtomicWrite(CollectionConverters.asScala(group).toList())));
    long last = groups.getLast().getLast().sequenceNr();
    return run(
        journal,
        new JournalProtocol.WriteMessages(CollectionConverters.asScala(writes).toList(), actor, 1),
        reply ->
            reply instanceof JournalProtocol.WriteMessageSuccess written
                && written.persistent().sequenceNr() == last);
  }

  public CompletionStage<Done> deleteEvents(ActorRef journal, String id, long to) {
    return run(
        journal,
        new JournalProtocol.DeleteMessagesTo(id, to, actor),
        DeleteMessagesSuccess.class::isInstance);
  }

  public CompletionStage<Optional<SelectedSnapshot>> latestSnapshot(ActorRef store, String id) {
    var message =
        new SnapshotProtocol.LoadSnapshot(id, SnapshotSelectionCriteria.latest(), Long.MAX_VALUE);
    return ask(store, message, SnapshotProtocol.LoadSnapshotResult.class::isInstance)
        .thenApply(
            replies ->
                OptionConverters.toJava(
                    ((SnapshotProtocol.LoadSnapshotResult) replies.getLast()).snapshot()));
  }

  public CompletionStage<Done> saveSnapshot(ActorRef store, SelectedSnapshot snapshot) {
    return run(
        store,
        new SnapshotProtocol.SaveSnapshot(snapshot.metadata(), snapshot.snapshot()),
        SaveSnapshotSuccess.class::isInstance);
  }

  public CompletionStage<Done> deleteSnapshots(ActorRef store, String id) {
    return run(
        store,
        new SnapshotProtocol.DeleteSnapshots(id, SnapshotSelectionCriteria.latest()),
        DeleteSnapshotsSuccess.class::isInstance);
  }

  /** Stops this client when the work ends, and returns the work's outcome. */
  public <T> CompletionStage<T> stopAfter(CompletionStage<T> work) {
    return work.whenComplete((result, failure) -> system.stop(actor));
  }

  private CompletionStage<Done> run(ActorRef plugin, Object message, Predicate<Object> isLast) {
    return ask(plugin, message, isLast).thenApply(replies -> Done.getInstance());
  }

  private CompletionStage<List<Object>> ask(
      ActorRef plugin, Object message, Predicate<Object> isLast) {
    return Patterns.ask(actor, new Request(plugin, message, isLast), TIMEOUT)
        .thenApply(replies -> ((Replies) replies).all());
  }

  /** Collects a plugin's replies to the current request. */
  private static final class Collector extends AbstractActor {

    private final List<Object> replies = new ArrayList<>();
    private ActorRef caller = getContext().getSystem().deadLetters();
    private Predicate<Object> isLastReply = reply -> false;

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(Request.class, this::send)
          .match(JournalProtocol.WriteMessageRejected.class, it -> fail(it.cause()))
          .match(JournalProtocol.WriteMessageFailure.class, it -> fail(it.cause()))
          .match(JournalProtocol.ReplayMessagesFailure.class, it -> fail(it.cause()))
          .match(DeleteMessagesFailure.class, it -> fail(it.cause()))
          .match(SnapshotProtocol.LoadSnapshotFailed.class, it -> fail(it.cause()))
          .match(SaveSnapshotFailure.class, it -> fail(it.cause()))
          .match(DeleteSnapshotsFailure.class, it -> fail(it.cause()))
          .matchAny(this::collect)
          .build();
    }

    private void send(Request request) {
      caller = getSender();
      isLastReply = request.isLastReply();
      replies.clear();
      request.plugin().tell(request.message(), getSelf());
    }

    private void collect(Object reply) {
      replies.add(reply);
      if (isLastReply.test(reply)) {
        caller.tell(new Replies(List.copyOf(replies)), getSelf());
      }
    }

    private void fail(Throwable cause) {
      caller.tell(new Status.Failure(cause), getSelf());
    }
  }
}
