package dev.troupe.membership.gossip;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The protocol of gossip membership. */
public final class Gossip {

  /** The discovery key of the gossip actors. */
  public static final ProtocolKey<Command> KEY = new ProtocolKey<>("gossip", Command.class);

  private Gossip() {}

  public sealed interface Command {}

  /** Subscribes to this node's current view of the membership, and to every change. */
  public record Subscribe(ActorRef<Event> subscriber) implements Command {}

  /**
   * Subscribes to the whole membership: now, and whenever an entry or the suspects change.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  @SuppressWarnings("InvalidBlockTag") // Javadoc allows that tag on a type.
  public record Watch(ActorRef<Membership> watcher) implements Command {}

  public record GetMembership(ActorRef<Membership> replyTo) implements Command {}

  public record GetTraffic(ActorRef<Traffic> replyTo) implements Command {}

  /** Replaces the profile that this node gossips. */
  public record Describe(Profile profile) implements Command {}

  /**
   * Leaves the cluster. The node keeps gossiping while its departure spreads, and then replies
   * {@link Gone}. Do not stop it before that.
   */
  public record Leave(ActorRef<Gone> replyTo) implements Command {}

  /** Switches to this key ring for signing and verifying, and signs this node's entry again. */
  public record UseKeys(KeyRing keys, ActorRef<KeysAnswer> replyTo) implements Command {}

  public sealed interface KeysAnswer {}

  public record KeysInUse() implements KeysAnswer {}

  /**
   * The key ring is unusable, and nothing was changed.
   *
   * @param why the reason and the remedy
   */
  public record KeysRefused(String why) implements KeysAnswer {}

  /** A message between members. */
  public sealed interface PeerMessage extends Command, Wire {
    NodeId from();

    /** Returns the message without its authentication envelope. */
    Plain plain();
  }

  /** A message without an authentication envelope. */
  public sealed interface Plain extends PeerMessage {
    @Override
    default Plain plain() {
      return this;
    }
  }

  /**
   * An authenticated message. Only its sender (with a shared key: only a member) can have created
   * it, and it is valid for only one receiver.
   *
   * @param incarnation the sender's incarnation
   * @param number increases with each message of an incarnation, to reject replays
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  public record Sealed(
      @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
          @JsonSubTypes({
            @JsonSubTypes.Type(value = Exchange.class, name = "e"),
            @JsonSubTypes.Type(value = Probe.class, name = "p"),
            @JsonSubTypes.Type(value = ProbeFor.class, name = "f"),
            @JsonSubTypes.Type(value = Alive.class, name = "a")
          })
          Plain message,
      long incarnation,
      long number,
      Signature signature)
      implements PeerMessage {
    @Override
    public NodeId from() {
      return message.from();
    }

    @Override
    public Plain plain() {
      return message;
    }
  }

  /**
   * One step of an exchange, with entries to merge and digests to compare.
   *
   * @param opening whether this message starts the exchange
   * @param entries entries for the receiver to merge
   * @param ranges digests of the sender's view; where the receiver's view differs, it replies with
   *     subranges, listings or entries
   * @param listings the versions in small ranges; the receiver replies with entries and requests
   * @param wanted the members whose entries the sender lacks
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  public record Exchange(
      NodeId from,
      boolean opening,
      List<Entry> entries,
      List<Range> ranges,
      List<Listing> listings,
      List<NodeId> wanted)
      implements Plain {

    /**
     * Returns whether the entries are recent updates (rumours) rather than results of a comparison.
     * Rumours are sent together with the digest of the whole view.
     */
    boolean carriesRumours() {
      return ranges.size() == 1 && ranges.getFirst().depth() == 0;
    }
  }

  /**
   * A liveness probe (SWIM's ping).
   *
   * @param asker the member that wants the reply; it differs from the sender in an indirect probe
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  public record Probe(NodeId from, NodeId asker, long number) implements Plain {}

  /** Asks a proxy to probe a target that the sender cannot reach (SWIM's ping-req). */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  public record ProbeFor(NodeId from, NodeId target, long number) implements Plain {}

  /**
   * The reply to a probe.
   *
   * @param asker copied from the probe
   * @param signature the target's signature, which a proxy cannot forge; {@link Signature#NONE} in
   *     a direct reply, or if members do not sign
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  public record Alive(NodeId from, NodeId target, NodeId asker, long number, Signature signature)
      implements Plain {

    public Alive {
      signature = Objects.requireNonNullElse(signature, Signature.NONE);
    }

    /** Creates an unsigned reply. */
    public Alive(NodeId from, NodeId target, NodeId asker, long number) {
      this(from, target, asker, number, Signature.NONE);
    }

    /** Returns this reply as forwarded by a proxy. */
    Alive by(NodeId proxy) {
      return new Alive(proxy, target, asker, number, signature);
    }

    Alive signed(Signature by) {
      return new Alive(from, target, asker, number, by);
    }

    /** The wire form, which omits an absent signature. */
    @JsonValue
    List<Object> parts() {
      return signature.isNone()
          ? List.of(from, target, asker, number)
          : List.of(from, target, asker, number, signature);
    }
  }

  /** The actor's timer message. */
  record Wakeup() implements Command {
    static final String TIMER = "wakeup";
  }

  /** What the previous incarnations have stored, and the actor that stores this one's changes. */
  record Recovered(Remembered stored, ActorRef<Remembered> replyTo) implements Command {}

  /** The member's process has refused a connection. */
  record ConnectionRefused(Entry member) implements Command {}

  /** The node has begun a planned shutdown, and will leave when it has finished its work. */
  record Stopping() implements Command {}

  /** A subscriber or watcher has stopped. */
  record Unsubscribe(ActorRef<? super Membership> subscriber) implements Command {}

  /** An event for subscribers. */
  public sealed interface Event {}

  /**
   * The membership as this node sees it.
   *
   * @param self this node
   * @param members this node, and all others that have neither left nor failed
   * @param suspects the members that this node has failed to reach, or that two others accuse
   */
  public record Membership(NodeId self, View members, List<NodeId> suspects) implements Event {}

  /** An entry was added or updated. Its status shows whether the member has left or failed. */
  public record Changed(Entry entry) implements Event {}

  /**
   * Traffic counters since this node started.
   *
   * @param messages messages sent
   * @param bytes bytes sent, as estimated by {@link Sizes}
   * @param withheld messages that were not sent because the budget was exhausted
   * @param refused rejected messages and entries, by reason
   */
  public record Traffic(long messages, long bytes, long withheld, Map<Refusal, Long> refused) {}

  /** The node's departure has been gossiped to other members. */
  public record Gone(NodeId node) {}
}
