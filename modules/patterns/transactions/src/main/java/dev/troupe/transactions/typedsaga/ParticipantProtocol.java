package dev.troupe.transactions.typedsaga;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.core.Wire;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant.Perform;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The messages between the partitions of a {@link SagaParticipant}.
 *
 * <p>A request goes to the partition of its state's key, which stores the outcome with the state.
 * That finds every duplicate that has the same data. {@link Pin} and {@link Seal} cover the rest.
 *
 * <p>Version 0.3 has one actor for all keys, which is now the partition {@link #ORIGINAL}. The
 * others pass it every request that it may know about. It handles them itself until all members are
 * upgraded. Then it is <i>split</i>: it changes no state any more, and returns each request with
 * what it knows. So no state is copied in advance, and none has two writers.
 */
final class ParticipantProtocol {

  /** Locates stored states, so neither this number nor {@link #partitionOf} may change. */
  static final int PARTITIONS = 16;

  static final int ORIGINAL = PARTITIONS;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * @param key of the state; empty for {@link Pin} and {@link Seal}
   */
  record ToPartition(
      int partition,
      Optional<String> key,
      @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
          @JsonSubTypes({
            @Type(Perform.class),
            @Type(ParticipantActor.Get.class),
            @Type(Pin.class),
            @Type(Seal.class)
          })
          Wire content,
      Optional<Inherited> inherited)
      implements Partitions.Addressed {

    static ToPartition of(String key, Wire request) {
      return new ToPartition(partitionOf(key), Optional.of(key), request, Optional.empty());
    }

    Optional<String> saga() {
      return perform().map(Perform::saga);
    }

    Optional<Perform> perform() {
      return Optional.ofNullable(
          switch (content) {
            case Perform it -> it;
            case Pin it -> it.request();
            case Seal it -> it.request();
            default -> null;
          });
    }
  }

  /** What the original partition knows about a request's key and saga, and about any others. */
  record Inherited(
      Optional<String> value,
      TreeMap<String, String> outcomes,
      boolean hasValues,
      boolean hasOutcomes) {}

  /** Stores the data of an action outside a saga, and returns the first data with its key. */
  record Pin(Perform request, ActorRef<Facts> replyTo) implements Wire {}

  /** Returns whether the step was performed here. If not, stores an entry that prevents it. */
  record Seal(Perform request, String entry, String detail, ActorRef<Boolean> replyTo)
      implements Wire {}

  private ParticipantProtocol() {}

  static int partitionOf(String key) {
    return (int) Math.unsignedMultiplyHigh(key.hashCode() * 0x9E3779B97F4A7C15L, PARTITIONS);
  }

  /** Sends {@link Seal} to all partitions, and returns whether any has performed the step. */
  static CompletionStage<Boolean> seal(
      ActorSystem<?> system, Partitions partitions, Perform request, String entry, String detail) {
    CompletionStage<Boolean> wasPerformed = CompletableFuture.completedStage(false);
    for (int partition = 0; partition <= ORIGINAL; partition++) {
      CompletionStage<Boolean> here =
          ask(system, partitions, partition, it -> new Seal(request, entry, detail, it));
      wasPerformed = wasPerformed.thenCombine(here, Boolean::logicalOr);
    }
    return wasPerformed;
  }

  /** Asks once. The sender of the original request retries. */
  static <R> CompletionStage<R> ask(
      ActorSystem<?> system,
      Partitions partitions,
      int partition,
      Function<ActorRef<R>, Wire> request) {
    return Replies.INSTANCE
        .in(system)
        .await(
            TIMEOUT,
            replyTo ->
                partitions.tell(
                    new ToPartition(
                        partition, Optional.empty(), request.apply(replyTo), Optional.empty())));
  }
}
