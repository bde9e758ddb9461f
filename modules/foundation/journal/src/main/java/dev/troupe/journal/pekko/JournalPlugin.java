package dev.troupe.journal.pekko;

import dev.troupe.journal.EventCodec;
import dev.troupe.pekko.DirectWrite;
import dev.troupe.pekko.PluginRequests;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apiguardian.api.API;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/** Adapts Pekko's journal SPI to Java's stages. Each method has the contract of its counterpart. */
@API(status = API.Status.INTERNAL)
public abstract class JournalPlugin extends AsyncWriteJournal {

  protected final EventCodec codec = new EventCodec((ExtendedActorSystem) context().system());

  /** The actor whose request is being handled. The SPI does not pass it on. */
  protected ActorRef requester;

  protected abstract CompletionStage<Iterable<Optional<Exception>>> write(
      Iterable<AtomicWrite> writes);

  protected abstract CompletionStage<Void> delete(String id, long upTo);

  protected abstract CompletionStage<Long> highest(String id);

  protected abstract CompletionStage<Void> replay(
      String id, long from, long to, long max, Consumer<PersistentRepr> visitor);

  /** Returns whether the subclass has taken this message, which Pekko then does not see. */
  protected abstract boolean intercepts(Object message, boolean isRecovery);

  /** Applies the event adapters, and passes the write to the function instead of {@link #write}. */
  protected final void perform(
      DirectWrite request,
      Function<List<AtomicWrite>, CompletionStage<Iterable<Optional<Exception>>>> write) {
    request.perform(this::preparePersistentBatch, write);
  }

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    requester = PluginRequests.requester(message, sender());
    if (!intercepts(message, PluginRequests.isRecovery(message))) {
      super.aroundReceive(receive, message);
    }
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    return FutureConverters.asScala(write(writes));
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String id, long upTo) {
    return FutureConverters.asScala(delete(id, upTo));
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
    return FutureConverters.asScala(highest(id));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String id, long from, long to, long max, Consumer<PersistentRepr> visitor) {
    return FutureConverters.asScala(replay(id, from, to, max, visitor));
  }
}
