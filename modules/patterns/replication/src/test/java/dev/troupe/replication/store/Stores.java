package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.PutReply;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Store nodes n1 to n5 without hints, and their clients. */
final class Stores {

  static final StoreSettings SETTINGS =
      Settings.store("partitions = 4, snapshot-every = 20, timeout = 1s");

  private Stores() {}

  static SimulationBuilder five(long seed) {
    return Simulation.seeded(seed)
        .nodes(5, node -> StoreKeeper.create(node, SETTINGS, Hinting.none()));
  }

  static List<NodeId> homes(String key) {
    return SETTINGS.ring().homes(SETTINGS.ring().partition(key));
  }

  /** Returns the reply that a client on this node gets. */
  static <R> List<R> ask(Simulation sim, NodeId at, Function<ActorRef<R>, Store.Command> question) {
    List<R> answers = new ArrayList<>();
    sim.node(at.name())
        .call(
            "ask",
            system -> {
              var heard =
                  system.systemActorOf(
                      Behaviors.<R>receiveMessage(
                          reply -> {
                            answers.add(reply);
                            return Behaviors.stopped();
                          }),
                      "asker-" + sim.steps(),
                      Props.empty());
              system.<Store.Command>unsafeUpcast().tell(question.apply(heard));
            });
    return answers;
  }

  private static <R> R told(
      Simulation sim, NodeId at, Function<ActorRef<R>, Store.Command> question) {
    List<R> answers = ask(sim, at, question);
    sim.eventually(Duration.ofSeconds(5), "an answer", () -> !answers.isEmpty());
    return answers.getFirst();
  }

  static PutReply put(
      Simulation sim, NodeId at, String key, String value, VersionVector seen, Level level) {
    return told(sim, at, to -> new Store.Put(key, Bytes.of(value), seen, level, to));
  }

  static GetReply get(Simulation sim, NodeId at, String key, Level level) {
    return told(sim, at, to -> new Store.Get(key, level, to));
  }

  /** Adds clients that read and write. Fails if a read violates a guarantee or a dot is reused. */
  static void withClients(long seed, Consumer<Simulation> story) {
    var history = new History(SETTINGS);
    var given = new TreeSet<String>();
    try (var sim =
        five(seed)
            .node("c1", node -> Client.create(node, SETTINGS, history, 4, Duration.ofMillis(100)))
            .node("c2", node -> Client.create(node, SETTINGS, history, 4, Duration.ofMillis(100)))
            .onEvent(
                event -> {
                  if (event.what().equals("dot-given")) {
                    String dot = event.text("partition") + " " + event.text("dot");
                    if (!given.add(dot)) {
                      history.broken().add(dot + " is given twice");
                    }
                  }
                })
            .start()) {
      sim.always(
          "what was promised",
          () -> {
            if (!history.broken().isEmpty()) {
              throw new AssertionError(history.broken().toString());
            }
            return true;
          });
      story.accept(sim);
      assertThat(history.acknowledged).isGreaterThan(30);
      assertThat(history.reads).isGreaterThan(30);
      if (history.siblings > 1) {
        sim.reached("siblings");
      }
    }
  }
}
