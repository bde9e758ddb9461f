package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.membership.gossip.Gossip.Command;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import dev.troupe.membership.gossip.Gossip.Wakeup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A seemingly normal member that forges gossip every second. It reports one member as busy, one as
 * left and one as failed, accuses one in other members' names, and replays everyone's first entry.
 */
final class Liar {

  /** A load that no honest node reports. */
  static final int LOAD = 99;

  static final NodeId BUSY = Entries.node(2);
  static final NodeId LEFT = Entries.node(3);
  static final NodeId FAILED = Entries.node(4);
  static final NodeId ACCUSED = Entries.node(5);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final NodeContext node;
  private final NodeId self;
  private final int others;
  private final long liesAt;
  private final Signer signer;
  private final MessageAuthenticator seals;
  private final GossipState state;
  private final Peers<Command> peers;
  private final List<Entry> firstSaid = new ArrayList<>();

  private Liar(NodeContext node, GossipSettings settings, int others, Duration honestFor) {
    this.node = node;
    this.self = node.id();
    this.others = others;
    this.liesAt = node.monotonic().nanos() + honestFor.toNanos();
    this.signer = Signer.of(settings.keys(), self, node.wall());
    this.seals = new MessageAuthenticator(self, signer);
    this.peers = node.discovery().peers(Gossip.KEY);
    long now = node.monotonic().nanos();
    long incarnation = node.wall().now().toEpochMilli();
    this.state =
        new GossipState(
            self,
            settings,
            signer,
            incarnation,
            Profile.BLANK,
            View.EMPTY,
            now,
            node.random("liar"));
    seals.rise(incarnation + 1);
  }

  /** Behaves like a member among n1 to n(others), and starts forging after a while. */
  static Behavior<Command> create(
      NodeContext node, GossipSettings settings, int others, Duration honestFor) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  node.discovery().announce(Gossip.KEY, context.getSelf());
                  var liar = new Liar(node, settings, others, honestFor);
                  timers.startTimerWithFixedDelay(new Wakeup(), PAUSE);
                  return liar.behavior();
                }));
  }

  private Behavior<Command> behavior() {
    return Behaviors.receiveMessage(
        command -> {
          long now = node.monotonic().nanos();
          switch (command) {
            case PeerMessage message -> enact(state.receive(message, now));
            case Wakeup wakeup -> {
              enact(state.wakeup(now, node.random("liar")));
              remember();
              if (now >= liesAt) {
                tellAll(lies());
              }
            }
            default -> {}
          }
          return Behaviors.same();
        });
  }

  private void enact(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send(var to, var message)) {
        peers.tell(to, seals.seal(to, message.plain()));
      }
    }
  }

  private void remember() {
    for (Entry entry : state.view().entries()) {
      if (entry.status() == Status.UP
          && firstSaid.stream().noneMatch(e -> e.origin().equals(entry.origin()))) {
        firstSaid.add(entry);
      }
    }
  }

  private void tellAll(List<Entry> entries) {
    for (int i = 1; i <= others; i++) {
      NodeId to = Entries.node(i);
      var lie = new Exchange(self, false, entries, List.of(), List.of(), List.of());
      peers.tell(to, seals.seal(to, lie));
    }
  }

  private List<Entry> lies() {
    List<Entry> lies = new ArrayList<>(firstSaid);
    state.view().find(BUSY).ifPresent(e -> lies.add(forged(e.with(Profile.BLANK.withLoad(LOAD)))));
    state.view().find(LEFT).ifPresent(e -> lies.add(forged(e.with(Status.LEFT, e.joined()))));
    state.view().find(FAILED).ifPresent(e -> lies.add(e.down(accusations(e))));
    state
        .view()
        .find(ACCUSED)
        .ifPresent(e -> lies.add(forged(state.me().accusing(accusations(e)))));
    return lies;
  }

  private List<Accusation> accusations(Entry of) {
    List<Accusation> accusations = new ArrayList<>();
    for (int accuser = 6; accuser <= 8; accuser++) {
      var accusation = new Accusation(Entries.node(accuser), of.origin(), of.incarnation());
      accusations.add(
          signer.signs() ? accusation.signed(signer.sign(Statement.of(accusation))) : accusation);
    }
    return accusations;
  }

  /** Returns a much newer entry, signed with the liar's own key. */
  private Entry forged(Entry entry) {
    var newer =
        new Entry(
            entry.origin(),
            entry.incarnation(),
            entry.version() + 10,
            entry.status(),
            entry.joined(),
            entry.profile(),
            entry.accusations());
    return signer.signs() ? newer.signed(signer.sign(Statement.of(newer))) : newer;
  }
}
