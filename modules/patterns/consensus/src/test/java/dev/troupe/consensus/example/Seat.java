package dev.troupe.consensus.example;

import dev.troupe.consensus.paxos.Paxos;
import dev.troupe.consensus.paxos.PaxosKeeper;
import dev.troupe.consensus.paxos.PaxosSettings;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.Troupe;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Many passengers want the last seat. */
final class Seat {

  private Seat() {}

  /** Call this on every voter when it starts. */
  static ActorRef<Paxos.Command> start(ActorContext<?> context) {
    var system = context.getSystem();
    var settings = PaxosSettings.from(system.settings().config());
    var paxos = context.spawn(PaxosKeeper.create(Troupe.get(system).node(), settings), "paxos");
    context.watch(paxos); // If its disk fails, the actor stops, and this node must stop too.
    return paxos;
  }

  static CompletionStage<Paxos.Answer> claim(
      ActorSystem<?> system, ActorRef<Paxos.Command> paxos, String passenger) {
    var timeout = Duration.ofSeconds(10); // longer than troupe.paxos.timeout
    return Asks.get(system).ask(paxos, to -> new Paxos.Propose("seat 12A", passenger, to), timeout);
  }
}
