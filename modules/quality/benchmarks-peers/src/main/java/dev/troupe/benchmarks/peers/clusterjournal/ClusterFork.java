package dev.troupe.benchmarks.peers.clusterjournal;

import dev.troupe.benchmarks.load.ChildJvm;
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

/** A three-node cluster in a {@link ChildJvm} JVM, with entities on all nodes. */
public final class ClusterFork {

  /** The number of entities that write in one turn and then recover on another node. */
  static final int ENTITIES = 1000;

  private static final Duration TURN = Duration.ofMillis(1500);
  private static final int NODES = 3;

  private final Path folder;
  private final String journal;
  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  private List<Client> clients;

  /** The number of entities that have written. */
  private int created;

  private ClusterFork(Path folder, String journal) {
    this.folder = folder;
    this.journal = journal;
  }

  /** Arguments: a folder, and the journal's settings. */
  public static void main(String[] arguments) {
    ChildJvm.serve(new ClusterFork(Path.of(arguments[0]), arguments[1])::run);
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

  /** Starts the nodes, after stopping any that are running. */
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

  /**
   * Returns events per second. A single writer rotates over the nodes, whose latencies may differ.
   */
  private double write(int actors) {
    if (clients == null) {
      clients = Load.clients(systems);
    }
    var turn = new AtomicInteger();
    Client inTurn = () -> clients.get(turn.getAndIncrement() % NODES).ask();
    return Load.perSecond(actors == 1 ? List.of(inTurn) : clients.subList(0, actors), TURN);
  }

  /**
   * Starts the entities from {@code first} on, {@code away} nodes from their original one. Returns
   * entities per second.
   */
  private double visit(int first, int away, int events) throws Exception {
    Load.Task visit =
        i -> {
          var system = systems.get((first + i + away) % NODES);
          Load.stop(system, Load.use(system, "many-" + (first + i), events));
        };
    return (created - first) / Load.each(created - first, visit);
  }
}
