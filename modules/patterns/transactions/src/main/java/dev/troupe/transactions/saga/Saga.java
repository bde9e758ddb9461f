package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.text.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * The protocol with which clients and operators start, query and repair sagas, and the events that
 * an orchestrator persists.
 */
public final class Saga {

  /** The discovery key of a node's orchestrator. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("sagas", Command.class);

  /** The maximum size of a page. A page must fit into one remote message (256 KiB by default). */
  public static final int MOST_PER_PAGE = 100;

  /** The maximum length of the client name in a saga's id, in characters. */
  public static final int LONGEST_CLIENT = 256;

  /** Reasons are truncated to this many characters. */
  public static final int LONGEST_REASON = 300;

  private Saga() {}

  static String cut(String reason) {
    return Texts.cut(reason, LONGEST_REASON);
  }

  /**
   * Everything that an orchestrator receives. A {@link Command} starts, reads or repairs sagas. An
   * {@link Intervention} signals or cancels one; {@code Sagas} sends it, after encoding the
   * signal's value.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public sealed interface Input extends Wire
      permits Command, Intervention, SpreadOrchestrator.Run, Remedies.GetRemedies {}

  public sealed interface Command extends Wire, Input {}

  /** A command for a single saga. */
  public sealed interface OfOne extends Command {
    RequestKey id();
  }

  /**
   * Starts a saga with the newest version of a definition. Retry it until it is answered.
   *
   * @param id the id of the saga, chosen by the client and the same in every retry
   * @param facts the data that the steps build their requests from
   */
  public record Start(RequestKey id, String definition, Facts facts, ActorRef<StartReply> replyTo)
      implements OfOne {

    /**
     * @throws IllegalArgumentException if the client name is longer than {@link #LONGEST_CLIENT},
     *     or the definition contains an unpaired surrogate
     */
    public Start {
      Texts.whole("definition", definition);
      Objects.requireNonNull(facts, "facts is null: pass Facts.NONE");
      if (id.client().length() > LONGEST_CLIENT) {
        throw new IllegalArgumentException(
            "the client name has %d characters: use at most %d"
                .formatted(id.client().length(), LONGEST_CLIENT));
      }
    }
  }

  public record Get(RequestKey id, ActorRef<GetReply> replyTo) implements OfOne {}

  /**
   * Like {@link Get}, but answered when the saga has finished or is parked. It does not survive a
   * crash of the orchestrator, so ask again after a timeout.
   */
  public record AwaitEnd(RequestKey id, ActorRef<GetReply> replyTo) implements OfOne {}

  /**
   * Lists sagas in the order of their ids.
   *
   * @param status only sagas with this status; empty for all. {@code PARKED} includes those that
   *     wait for a deploy
   * @param after the last id of the previous page; empty for the first page
   * @param limit the page size, at most {@link #MOST_PER_PAGE}
   */
  public record ListSagas(
      Optional<SagaStatus> status, Optional<RequestKey> after, int limit, ActorRef<Page> replyTo)
      implements Command {}

  // Operator commands

  /**
   * Resumes a parked saga in the direction in which it was going. An unanswered request is resent
   * under its key; a refused or expired one gets a new key.
   *
   * @param by the operator, for the record
   */
  public record Resume(RequestKey id, String by, ActorRef<OperatorReply> replyTo) implements OfOne {

    /**
     * @throws IllegalArgumentException if {@code by} contains an unpaired surrogate
     */
    public Resume {
      by = cut(Texts.whole("by", by));
    }
  }

  /**
   * Finishes a parked saga as it is, after an operator has repaired its effects by hand.
   *
   * @param by the operator, for the record
   */
  public record Abandon(RequestKey id, String by, String reason, ActorRef<OperatorReply> replyTo)
      implements OfOne {

    /**
     * @throws IllegalArgumentException if a string contains an unpaired surrogate
     */
    public Abandon {
      by = cut(Texts.whole("by", by));
      reason = cut(Texts.whole("reason", reason));
    }
  }

  // Replies

  public sealed interface StartReply extends Wire {
    RequestKey id();
  }

  /** The saga is persisted and running. */
  public record Started(RequestKey id, int version) implements StartReply {}

  /** This saga was started earlier, and not again. */
  public record AlreadyStarted(RequestKey id, int version) implements StartReply {}

  /** The id belongs to a saga with another definition or other data. Nothing was started. */
  public record Conflict(RequestKey id, String definition, Facts facts) implements StartReply {}

  /**
   * The client's session has expired. Nothing was started now, but an earlier attempt may have
   * started the saga.
   */
  public record StartExpired(RequestKey id) implements StartReply {}

  /**
   * There are too many unfinished sagas or clients. Nothing was started; retry later.
   *
   * @param limit the setting that was reached, and its value
   */
  public record Overloaded(RequestKey id, String limit) implements StartReply {}

  /** The node has no definition with that name. Nothing was started. */
  public record NoSuchDefinition(RequestKey id, String definition) implements StartReply {}

  public sealed interface GetReply extends Wire {}

  /**
   * The state of a saga.
   *
   * @param note why it is being retried, waiting, compensating, parked or abandoned; otherwise
   *     empty
   * @param since when it reached this status
   * @param pastDeadline whether its deadline passed before it finished
   * @param steps without those elements of a long list that do not fit into one remote message. The
   *     note of the list's step then has their number
   */
  public record Standing(
      RequestKey id,
      String definition,
      int version,
      SagaStatus status,
      String note,
      Instant started,
      Instant since,
      Optional<Instant> deadline,
      boolean pastDeadline,
      Facts facts,
      List<StepStanding> steps)
      implements GetReply {}

  /**
   * The state of a step.
   *
   * @param participant the participant that was called; empty if none was yet
   * @param attempts of the action or of its compensation, whichever was requested last
   * @param note why it was refused, has an unknown outcome, or could not be compensated
   * @param results what the participant returned
   */
  public record StepStanding(
      String name,
      String participant,
      StepStatus status,
      int attempts,
      Instant since,
      String note,
      Facts results) {}

  /** The saga was never started on this node, or has finished and was evicted. */
  public record NoSuchSaga(RequestKey id) implements GetReply, OperatorReply {}

  /**
   * One page of a list.
   *
   * @param sagas in the order of their ids
   * @param more whether further pages follow
   * @param counts the number of sagas with each status, across all pages
   */
  public record Page(List<Summary> sagas, boolean more, SortedMap<SagaStatus, Long> counts)
      implements Wire {}

  /** One saga in a list. */
  public record Summary(
      RequestKey id,
      String definition,
      int version,
      SagaStatus status,
      String note,
      Instant started,
      Instant since,
      boolean pastDeadline) {}

  public sealed interface OperatorReply extends Wire {
    RequestKey id();
  }

  /** The command is persisted. */
  public record Accepted(RequestKey id) implements OperatorReply {}

  /** The saga is not parked, so the command had no effect. */
  public record NotParked(RequestKey id, SagaStatus status) implements OperatorReply {}

  /** The saga cannot continue, because this node does not have its version of the definition. */
  public record NotRegistered(RequestKey id, String definition, int version)
      implements OperatorReply {}

  // Persisted events

  /** An event of one saga. */
  public sealed interface Event extends Wire {
    RequestKey saga();

    Instant at();
  }

  /** An event of one step. */
  public sealed interface StepEvent extends Event {
    String step();
  }

  /**
   * @param steps the names of all steps
   * @param deadline the time at which the deadline passes
   */
  public record SagaStarted(
      RequestKey saga,
      String definition,
      int version,
      Facts facts,
      List<String> steps,
      Optional<Instant> deadline,
      Instant at)
      implements Event {}

  /** The action is requested once this event is persisted. */
  public record StepDecided(RequestKey saga, String step, Request request, Instant at)
      implements StepEvent {}

  /**
   * The action or its compensation is retried.
   *
   * @param attempt the number of this attempt, from 2. The {@code Transactions} extension also
   *     stores 0 for a step whose first call it postpones, and 1 when it makes that call
   */
  public record StepRetried(RequestKey saga, String step, int attempt, Instant at)
      implements StepEvent {}

  public record StepDone(RequestKey saga, String step, Facts results, Instant at)
      implements StepEvent {}

  public record StepRefused(RequestKey saga, String step, String reason, Instant at)
      implements StepEvent {}

  /**
   * The outcome of the action is unknown.
   *
   * @param keyLives whether the request can still arrive and take effect
   */
  public record StepUnknown(
      RequestKey saga, String step, String reason, boolean keyLives, Instant at)
      implements StepEvent {}

  /** Compensation starts. */
  public record SagaTurned(RequestKey saga, String reason, Instant at) implements Event {}

  /** The compensation is requested once this event is persisted. */
  public record CompensationDecided(RequestKey saga, String step, Request request, Instant at)
      implements StepEvent {}

  public record CompensationDone(RequestKey saga, String step, Instant at) implements StepEvent {}

  /**
   * The compensation was refused, or its outcome is unknown.
   *
   * @param keyLives whether the request can still arrive and take effect
   */
  public record CompensationFailed(
      RequestKey saga, String step, String reason, boolean keyLives, Instant at)
      implements StepEvent {}

  public record DeadlinePassed(RequestKey saga, Instant at) implements Event {}

  public record SagaParked(RequestKey saga, String reason, Instant at) implements Event {}

  /**
   * @param again the failed steps that are tried again
   */
  public record SagaResumed(RequestKey saga, String by, List<String> again, Instant at)
      implements Event {}

  public record SagaAbandoned(RequestKey saga, String by, String reason, Instant at)
      implements Event {}

  public record SagaEnded(RequestKey saga, SagaStatus outcome, Instant at) implements Event {}
}
