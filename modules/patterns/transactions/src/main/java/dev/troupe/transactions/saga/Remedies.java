package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * What an operator can do to a saga now.
 *
 * @param signals the names of the waits that would accept a signal
 * @param done the names of the steps that can be settled as done
 * @param undone the names of the steps that can be settled as undone
 * @param hasReversal whether the saga's definition uses a reversal; false from version 0.6
 */
@API(status = API.Status.INTERNAL)
public record Remedies(
    boolean stop,
    boolean cancel,
    boolean resume,
    boolean abandon,
    List<String> signals,
    List<String> done,
    List<String> undone,
    boolean hasReversal)
    implements Wire {
  public static final Remedies NONE =
      new Remedies(false, false, false, false, List.of(), List.of(), List.of(), false);

  /** Returns the latest steps that can be settled, which include all that were called last. */
  public List<String> latestSteps() {
    return Stream.concat(done.stream(), undone.reversed().stream())
        .distinct()
        .limit(SagaDefinition.MOST_STEPS)
        .toList();
  }

  /** Returns these remedies without the settling of some steps. */
  public Remedies without(List<String> steps) {
    return new Remedies(
        stop,
        cancel,
        resume,
        abandon,
        signals,
        done.stream().filter(it -> !steps.contains(it)).toList(),
        undone.stream().filter(it -> !steps.contains(it)).toList(),
        hasReversal);
  }

  /** Asks a shard. One of version 0.5 does not reply. */
  public record GetRemedies(RequestKey id, ActorRef<Remedies> replyTo) implements Saga.Input {}
}
