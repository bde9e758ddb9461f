package dev.troupe.transactions.saga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.transactions.saga.Saga.Command;
import dev.troupe.transactions.saga.Saga.OfOne;
import dev.troupe.transactions.saga.SagaShard.Message;
import dev.troupe.transactions.saga.SagaShard.Offered;
import dev.troupe.transactions.saga.SagaShard.Routed;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Passes a command to every owner node and shard that may have its saga, and last to the one that
 * would start it. Immutable, so any actor may use it.
 */
final class Router {

  private final NodeId self;
  private final SagaHomes owners;
  private final Shards.Layout layout;
  private final List<ActorRef<Message>> shardActors;

  /** For each list of owners, the actors that receive commands that earlier lists did not claim. */
  private final List<Peers<Command>> entrances = new ArrayList<>();

  Router(
      ActorContext<?> context,
      NodeContext node,
      SagaHomes owners,
      Shards.Layout layout,
      List<ActorRef<Message>> shardActors) {
    this.self = node.id();
    this.owners = owners;
    this.layout = layout;
    this.shardActors = shardActors;
    int lists = owners.lists().size();
    for (int list = 0; list < lists; list++) {
      entrances.add(node.discovery().peers(key(list)));
    }
    // Includes the next list, which other owners may adopt first.
    for (int list = 0; list <= lists; list++) {
      var entrance = Actors.spawnWatched(context, entrance(list), "list-" + list);
      node.discovery().announce(key(list), entrance);
    }
  }

  private static ProtocolKey<Command> key(int list) {
    return new ProtocolKey<>("sagas-of-list-" + list, Command.class);
  }

  private Behavior<Command> entrance(int list) {
    return Behaviors.receiveMessage(
        command -> {
          visit(list, (OfOne) command, layout.of(((OfOne) command).id()));
          return Behaviors.same();
        });
  }

  /** Returns an actor that answers the query from this node's shards. */
  Behavior<Saga.Page> list(Saga.ListSagas query) {
    return ListAggregator.create(
        shardActors.size(), (it, shard) -> shardActors.get(shard).tell(new Routed(it)), query);
  }

  void route(OfOne command) {
    goTo(0, command);
  }

  private void goTo(int list, OfOne command) {
    NodeId owner = owners.owner(list, command.id());
    if (entrances.size() == 1 || owner.equals(self)) {
      visit(list, command, layout.of(command.id()));
    } else {
      entrances.get(list).tell(owner, command);
    }
  }

  private void visit(int list, OfOne command, List<Integer> shards) {
    if (shards.isEmpty()) {
      goTo(list + 1, command);
      return;
    }
    var rest = shards.subList(1, shards.size());
    boolean isLast = rest.isEmpty() && list >= owners.lists().size() - 1;
    shardActors
        .get(shards.getFirst())
        .tell(
            isLast ? new Routed(command) : new Offered(command, () -> visit(list, command, rest)));
  }
}
