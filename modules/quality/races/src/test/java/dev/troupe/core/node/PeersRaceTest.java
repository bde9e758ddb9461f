package dev.troupe.core.node;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.races.FakeRef;
import dev.troupe.races.Races.Action;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PeersRaceTest {

  private static final List<NodeId> NODES = List.of(new NodeId("n1"), new NodeId("n2"));

  @Test
  void concurrentCallersGetDifferentPeers() {
    explore(
        () -> {
          var actors = List.of(new FakeRef<String>(), new FakeRef<String>());
          Peers<String> peers = node -> Optional.of(actors.get(NODES.indexOf(node)));
          var next = peers.inTurn(NODES);
          Action send = () -> next.get().orElseThrow().tell("ping");
          return inParallel(send, send)
              .then(() -> expect("messages to n1", actors.getFirst().received().size(), 1));
        });
  }
}
