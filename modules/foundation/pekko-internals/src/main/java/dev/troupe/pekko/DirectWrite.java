package dev.troupe.pekko;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.JournalProtocol.WriteMessages;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apiguardian.api.API;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * One atomic write of an actor that has no other in flight. A journal that recognizes it replies
 * from the thread that has completed it, instead of through Pekko's futures and resequencer. To any
 * other journal it is an ordinary write.
 */
@API(status = API.Status.INTERNAL)
public final class DirectWrite {
  /** Pekko numbers the instances of persistent actors from 1. */
  private static final int INSTANCE = Integer.MIN_VALUE;

  private final WriteMessages request;

  private DirectWrite(WriteMessages request) {
    this.request = request;
  }

  static WriteMessages request(AtomicWrite write, ActorRef writer) {
    return new WriteMessages(
        CollectionConverters.asScala(List.<PersistentEnvelope>of(write)).toList(),
        writer,
        INSTANCE);
  }

  /** Returns empty for any other message. */
  public static Optional<DirectWrite> of(Object message) {
    return message instanceof WriteMessages it && it.actorInstanceId() == INSTANCE
        ? Optional.of(new DirectWrite(it))
        : Optional.empty();
  }

  /**
   * Passes the write to the journal, and replies to the writer.
   *
   * @param adapt applies the journal's event adapters
   */
  public void perform(
      Function<Seq<PersistentEnvelope>, Seq<AtomicWrite>> adapt,
      Function<List<AtomicWrite>, CompletionStage<Iterable<Optional<Exception>>>> journal) {
    CompletableFuture.completedStage(request.messages())
        .thenCompose(it -> journal.apply(CollectionConverters.asJava(adapt.apply(it))))
        .whenComplete(this::reply);
  }

  private void reply(Iterable<Optional<Exception>> rejections, Throwable failure) {
    ActorRef writer = request.persistentActor();
    var events = ((AtomicWrite) request.messages().head()).payload();
    for (PersistentRepr event : CollectionConverters.asJava(events)) {
      writer.tell(
          failure != null
              ? new JournalProtocol.WriteMessageFailure(
                  event,
                  failure instanceof CompletionException ? failure.getCause() : failure,
                  INSTANCE)
              : rejections
                  .iterator()
                  .next()
                  .<JournalProtocol.Response>map(
                      it -> new JournalProtocol.WriteMessageRejected(event, it, INSTANCE))
                  .orElseGet(() -> new JournalProtocol.WriteMessageSuccess(event, INSTANCE)),
          ActorRef.noSender());
    }
  }
}
