package dev.troupe.transactions.twophase;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.troupe.core.MapEntries;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.text.Texts;
import dev.troupe.transactions.twophase.Decision.Applied;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The messages and events of a participant. Their names are wire and stored formats. */
@API(status = API.Status.INTERNAL)
public final class Participant {

  static final ProtocolKey<Message> KEY = new ProtocolKey<>("two-phase", Message.class);

  /** The reason of an abort is stored in the group's log. */
  private static final int MAX_REASON_LENGTH = 1_000;

  private Participant() {}

  /** A message to a participant. */
  public interface Message {}

  /** Phase one. Never resent: a duplicate that arrived after the commit would be applied again. */
  record Prepare(
      String transaction, String attempt, List<String> keys, String what, ActorRef<Vote> replyTo)
      implements Message, Wire {}

  /** Phase two: commit or abort the attempt. */
  record Finish(String transaction, String attempt, boolean committed) implements Message, Wire {}

  /**
   * @param replyTo receives the locked keys of each in-doubt transaction
   */
  record ListInDoubt(ActorRef<SortedMap<String, List<String>>> replyTo) implements Message {}

  sealed interface Vote extends Wire {}

  /**
   * The participant is durably prepared, and will follow the decision.
   *
   * @param values of the order's keys after a commit
   */
  record Yes(NodeId participant, SortedMap<String, String> values) implements Vote {}

  /** The attempt must abort. */
  record No(NodeId participant, String why) implements Vote {
    No {
      why = Texts.cut(String.valueOf(why), MAX_REASON_LENGTH);
    }
  }

  sealed interface Event extends Wire {}

  /**
   * The attempt is prepared, and its keys are locked.
   *
   * @param values of those keys after a commit
   */
  record Prepared(
      String transaction,
      String attempt,
      @JsonSerialize(using = MapEntries.Writer.class) SortedMap<String, String> values)
      implements Event {}

  /** The prepared attempt was committed or aborted, and its keys are unlocked. */
  record Ended(String transaction, boolean committed) implements Event {}

  /** The group has recorded this participant's acknowledgement of these commits. */
  record Acknowledged(List<String> transactions) implements Event {}

  /**
   * @param owed unacknowledged commits in version 1, which stored no attempts; now empty
   * @param unacknowledged absent in version 1
   */
  record Snapshot(
      @JsonSerialize(using = MapEntries.Writer.class) SortedMap<String, String> values,
      List<Prepared> prepared,
      List<String> owed,
      List<Applied> unacknowledged)
      implements Wire {

    Snapshot {
      unacknowledged = unacknowledged == null ? List.of() : unacknowledged;
    }
  }
}
