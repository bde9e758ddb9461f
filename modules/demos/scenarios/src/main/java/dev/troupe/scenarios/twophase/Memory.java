package dev.troupe.scenarios.twophase;

import com.typesafe.config.Config;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateClient.Asked;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.transactions.twophase.Decision;
import dev.troupe.transactions.twophase.Decision.Decided;
import dev.troupe.transactions.twophase.TwoPhase;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A naive decision log that exists only on the coordinator's node. A participant on another node
 * that is in doubt learns nothing, and aborts. The Raft group runs but is not used.
 */
final class Memory {

  private Memory() {}

  static Behavior<StateClient.Message> create(NodeContext node, Config config) {
    return Behaviors.setup(
        context -> {
          Actors.spawnWatched(context, TwoPhase.decisions(node, config, true), "unasked");
          var decided = new TreeMap<String, Decided>();
          return Behaviors.receive(StateClient.Message.class)
              .onMessage(
                  Asked.class,
                  asked -> {
                    answer((Asked<?>) asked, decided);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  @SuppressWarnings("unchecked") // only decisions arrive here
  private static void answer(Asked<?> asked, Map<String, Decided> decided) {
    ((ActorRef<Outcome<Decision.Reply>>) (ActorRef<?>) asked.replyTo())
        .tell(new Outcome.Answered<>(reply((Decision.Request) asked.ask(), decided)));
  }

  private static Decision.Reply reply(Decision.Request order, Map<String, Decided> decided) {
    return switch (order) {
      case Decision.Find find -> new Decision.Undecided(0, 0);
      case Decision.Commit(var name, var attempt, var participants, var count) ->
          decided.computeIfAbsent(name, first -> new Decided(name, attempt, ""));
      case Decision.Resolve(var name, var reason) ->
          decided.getOrDefault(name, new Decided(name, "", reason));
      case Decision.Acknowledge(var participant, var names) -> new Decision.Noted(names);
      case Decision.AcknowledgeAttempts it -> new Decision.AttemptsNoted(it.commits());
    };
  }
}
