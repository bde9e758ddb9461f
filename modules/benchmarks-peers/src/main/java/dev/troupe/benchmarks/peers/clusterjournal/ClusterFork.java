package dev.troupe.benchmarks.peers.clusterjournal;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.benchmarks.log.Loopback;
import dev.troupe.benchmarks.peers.journal.Load;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;

/** A cluster of three nodes in a {@link Driven} JVM, whose entities are on all of them. */
public final class ClusterFork {

  /** In a turn so many entities write, and then recover on another node. */
  static final int ENTITIES = 1000;

  private static final Duration TURN = Duration.ofMillis(1500);
  private static final int NODES = 3;

  private final Path folder;
  private final String journal;
  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  private List<Client> clients;

  /** Entities that have written. */
  private int created;

  private ClusterFork(Path folder, String journal) {
    this.folder = folder;
    this.journal = journal;
  }

  /** A folder, and the settings of the journal. */
  public static void main(String[] arguments) {
    Driven.serve(new ClusterFork(Path.of(arguments[0]), arguments[1])::run);
  }

  private double run(String[] words) throws Exception {
    return switch (words[0]) {
      case "start" -> start();
      case "write" -> write(Integer.parseInt(words[1]));
      case "create" -> {
        created += ENTITIES;
        yield Load.EVENTS * visit(created - ENTITIES, 0, Load.EVENTS);
      }
      case "move" -> visit(created - ENTITIES, 1, 0);
      case "recover" -> visit(0, 2, 0);
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  /** After it has ended the nodes that there were. */
  private int start() throws Exception {
    systems.forEach(ActorSystem::terminate);
    for (ActorSystem<Void> system : systems) {
      system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
    systems.clear();
    var ports = Loopback.freePorts(NODES);
    for (int i = 0; i < NODES; i++) {
      systems.add(Nodes.start(journal, folder, "n" + i, ports.get(i), ports.getFirst()));
    }
    if (journal.contains("jdbc-journal")) {
      SchemaUtils.createIfNotExists(systems.getFirst())
          .toCompletableFuture()
          .get(1, TimeUnit.MINUTES);
    }
    Load.ready(systems);
    clients = null;
    return NODES;
  }

  /** Events a second. One at a time come from each node in turn: one may be nearer than others. */
  private double write(int actors) {
    if (clients == null) {
      clients = Load.clients(systems);
    }
    var turn = new AtomicInteger();
    Client inTurn = () -> clients.get(turn.getAndIncrement() % NODES).ask();
    return Load.perSecond(actors == 1 ? List.of(inTurn) : clients.subList(0, actors), TURN);
  }

  /** Entities a second, from this one on, each so many nodes away from its first. */
  private double visit(int first, int away, int events) throws Exception {
    Load.Task visit =
        i -> {
          var system = systems.get((first + i + away) % NODES);
          Load.stop(system, Load.use(system, "many-" + (first + i), events));
        };
    return (created - first) / Load.each(created - first, visit);
  }
}
