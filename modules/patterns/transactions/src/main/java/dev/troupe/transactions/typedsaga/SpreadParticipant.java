package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.text.Texts;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.typedsaga.ParticipantProtocol.ToPartition;
import dev.troupe.transactions.typedsaga.ParticipantState.Action;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The partitions of a {@link SagaParticipant}, and the way of a request to its partition.
 *
 * @param keyOf the application's function, so it runs outside any actor
 * @param actions each for the state with a given key
 * @param maxResident {@code troupe.saga.max-resident-keys}
 */
record SpreadParticipant(
    Placement placement,
    Partitions partitions,
    String name,
    ParticipantCalls calls,
    Function<Facts, String> keyOf,
    BiPredicate<Facts, Facts> isSameData,
    Map<String, Function<String, Action>> actions,
    int maxResident)
    implements Partitions.Work {

  @Override
  public Behavior<?> layout(Consumer<List<Integer>> report) {
    report.accept(List.of(ParticipantProtocol.ORIGINAL + 1));
    return Behaviors.empty();
  }

  @Override
  public Behavior<?> partition(int index) {
    return ParticipantActor.create(this, index);
  }

  @Override
  public boolean isLazy() {
    return true;
  }

  @Override
  public Object drain(Runnable drained) {
    return new ParticipantActor.Drain(drained);
  }

  Failures failures() {
    return new Failures(placement.system(), name);
  }

  @Override
  public void route(ActorContext<?> host, Object message) {
    if (message instanceof ParticipantActor.Get it) {
      if (it.key() == null
          || !Texts.cut(it.key(), ParticipantState.MAX_STATE_BYTES).equals(it.key())) {
        it.replyTo()
            .tell(new ParticipantActor.Value(Optional.empty())); // It cannot have been stored.
      } else {
        partitions.tell(ToPartition.of(it.key(), it));
      }
      return;
    }
    var request = (Perform) message;
    if (!actions.containsKey(request.what())) {
      failures().unreadable(request, "it has no such action");
    } else if (Failures.definitionOf(request.saga()).isEmpty()) {
      ParticipantProtocol.<Facts>ask(
              placement.system(),
              partitions,
              ParticipantProtocol.partitionOf(request.saga()),
              it -> new ParticipantProtocol.Pin(request, it))
          .thenAccept(first -> locate(request, first));
    } else {
      locate(request, request.facts());
    }
  }

  /**
   * @param first the data with which the request's key was first used
   */
  private void locate(Perform request, Facts first) {
    var pinned =
        new Perform(
            request.key(),
            request.saga(),
            request.step(),
            request.what(),
            first,
            request.replyTo());
    calls.route(
        request,
        () -> {
          if (isSameText(first, request.facts()) || isSameData.test(first, request.facts())) {
            partitions.tell(
                ToPartition.of(ParticipantState.checked(keyOf.apply(first), ""), pinned));
          } else {
            Rejection.KEY_REUSED.send(
                request, "the key was first used with other data: use another key");
          }
        },
        failure -> withoutKey(pinned, failure));
  }

  private static boolean isSameText(Facts first, Facts later) {
    return first.find(Sagas.DATA).equals(later.find(Sagas.DATA));
  }

  /** Another build may have found a key, so only all partitions together know the outcome. */
  private void withoutKey(Perform request, Throwable failure) {
    boolean compensates = actions.get(request.what()).apply("").compensates();
    boolean refuses = Failures.refuses(request, failure) || failure instanceof RejectedException;
    if (!refuses && !compensates) {
      failures().failed(request, failure);
      return;
    }
    if (refuses && !RetryPolicy.isFinal(failure)) {
      failures().log(request, failure);
    }
    var refused = new Participant.Refused(request.key(), Failures.reasonOfRefusal(failure));
    String entry =
        compensates ? ParticipantState.sealed(request) : ParticipantState.refusal(request);
    ParticipantProtocol.seal(placement.system(), partitions, request, entry, refused.reason())
        .thenAccept(
            wasPerformed -> {
              if (wasPerformed != compensates) {
                request.replyTo().tell(new Participant.Done(request.key(), Facts.NONE));
              } else if (!refuses) {
                failures().failed(request, failure);
              } else {
                request.replyTo().tell(refused);
              }
            });
  }
}
