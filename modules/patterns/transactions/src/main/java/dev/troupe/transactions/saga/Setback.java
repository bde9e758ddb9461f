package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import org.apiguardian.api.API;

/** Why a saga has not advanced. Not persisted. */
@API(status = API.Status.INTERNAL)
public record Setback(Kind kind, String reason) {

  /** Only {@link #FAILED} uses up an attempt. */
  public enum Kind {
    FAILED,
    /** The participant's node is shutting down. */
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

  boolean needsDeploy() {
    return kind == Kind.NOT_DEPLOYED || kind == Kind.NO_DEFINITION;
  }
}
