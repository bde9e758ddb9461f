package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.placement.Partitions;
import org.apiguardian.api.API;

/** Why a saga has not advanced. Not persisted. */
@API(status = API.Status.INTERNAL)
public record Setback(Kind kind, String reason) {

  /** Only {@link #FAILED} uses up an attempt. */
  public enum Kind {
    FAILED,
    /** The participant's node is shutting down, or still performs the request. */
    DRAINING,
    /** The participant is not running, lacks the action or cannot read the request. */
    NOT_DEPLOYED,
    /** This build lacks the saga's version of the definition. */
    NO_DEFINITION
  }

  /** What the extension's participants send instead of a reply. */
  public record Of(RequestKey request, Setback setback) implements Wire {}

  public Setback {
    reason = Saga.cut(reason);
  }

  public static Setback unreadable(String participant, String action, String reason) {
    return new Setback(
        Kind.NOT_DEPLOYED, "'%s' cannot perform '%s': %s".formatted(participant, action, reason));
  }

  /** A low-level orchestrator on another node gets only the replies of {@link Participant}. */
  public void sendFor(Participant.Perform request) {
    var shard = request.replyTo();
    if (shard.path().address().hasLocalScope() || Partitions.contains(shard)) {
      shard.unsafeUpcast().tell(new Of(request.key(), this));
    } else if (kind != Kind.FAILED) {
      shard.tell(new Participant.Overloaded(request.key()));
    }
  }

  boolean needsDeploy() {
    return kind == Kind.NOT_DEPLOYED || kind == Kind.NO_DEFINITION;
  }

  static Setback noDefinition(int version) {
    return new Setback(
        Kind.NO_DEFINITION,
        "version %d of its definition is missing in this build, or has other steps"
            .formatted(version));
  }

  /** Returns what this means as the reply to a request. */
  CallOutcome outcome() {
    return switch (kind) {
      case FAILED -> CallOutcome.of(CallOutcome.Kind.FAILED, reason);
      case DRAINING -> CallOutcome.of(CallOutcome.Kind.ACKNOWLEDGED, reason);
      case NOT_DEPLOYED, NO_DEFINITION -> CallOutcome.of(CallOutcome.Kind.NOT_DEPLOYED, reason);
    };
  }
}
