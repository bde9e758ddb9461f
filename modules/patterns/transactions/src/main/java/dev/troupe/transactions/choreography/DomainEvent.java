package dev.troupe.transactions.choreography;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Facts;
import java.util.List;
import java.util.Optional;

/**
 * A domain event of a saga. It is stored, and published to the other participants as JSON.
 *
 * @param what its name in the choreography
 * @param facts the saga's data in the first event; the participant's results in the others
 * @param why the reason of a refusal
 * @param at in milliseconds since 1970
 * @param version of the saga's choreography; 0 in events from before choreographies had versions
 * @param checksum of that version's reactions
 * @param participants of that version, for a publisher that is rolled back to an earlier one; empty
 *     in version 1
 */
record DomainEvent(
    RequestKey saga,
    String what,
    Facts facts,
    String why,
    long at,
    @JsonInclude(Include.NON_DEFAULT) int version,
    @JsonInclude(Include.NON_DEFAULT) int checksum,
    @JsonInclude(Include.NON_EMPTY) List<String> participants) {

  DomainEvent {
    participants = participants == null ? List.of() : List.copyOf(participants);
  }

  /** A journal event that contains a domain event. The outbox publishes those with a tag. */
  interface Publishable extends Wire {
    DomainEvent event();

    /** From 1 to {@link #LANES}; 0 in events from before there were lanes. */
    int lane();

    /**
     * Random, and new at every start of the publisher; empty in events from before there were
     * epochs. Receivers deduplicate by sequence number, which goes back when the publisher's
     * journal is lost or restored from a backup. Each epoch therefore has its own message keys.
     */
    String epoch();

    /** Returns the outbox lane. It must never change for an event that is already stored. */
    default String outboxLane() {
      if (lane() == 0) {
        return "";
      }
      return epoch().isEmpty() ? "" + lane() : epoch() + ":" + lane();
    }
  }

  /** The events of a saga wait only for those of sagas in the same lane. */
  private static final int LANES = 32;

  private static final ObjectMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  static DomainEvent in(
      Choreography choreography, RequestKey saga, String what, Facts facts, String why, long at) {
    int version = choreography.version();
    List<String> participants = version > 1 ? choreography.participants() : List.of();
    return new DomainEvent(
        saga, what, facts, why, at, version, choreography.checksum(), participants);
  }

  String json() {
    try {
      return JSON.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize " + this, e);
    }
  }

  int lane() {
    return 1 + Math.floorMod(saga.toString().hashCode(), LANES);
  }

  /** Returns empty if the text is not a saga event. */
  static Optional<DomainEvent> parse(String json) {
    try {
      return Optional.ofNullable(JSON.readValue(json, DomainEvent.class))
          .filter(it -> it.saga != null && it.what != null && it.facts != null && it.why != null);
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
