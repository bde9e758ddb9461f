package dev.troupe.benchmarks.load;

import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.log.Loopback;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.trace.Trace;
import dev.troupe.node.Node;
import dev.troupe.node.NodeConfig;
import dev.troupe.node.Roles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The nodes {@code n0}, {@code n1} and so on of one cluster in this JVM, with real sockets and
 * disks.
 */
public final class Nodes implements AutoCloseable {

  private final List<Node> nodes = new ArrayList<>();

  /** Starts nodes that are all replicas of the store. */
  public Nodes(Path folder, int count, Map<String, Object> settings) throws IOException {
    this(folder, count, "store", Roles.standard(), settings);
  }

  /** Starts nodes that have this role and these settings. */
  public Nodes(Path folder, int count, String role, Roles roles, Map<String, Object> settings)
      throws IOException {
    List<Integer> ports = Loopback.freePorts(count);
    var names = IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
    for (int i = 0; i < count; i++) {
      Path data = folder.resolve(names.get(i));
      var all = new TreeMap<>(settings);
      all.put("troupe.node.id", names.get(i));
      all.put("troupe.node.roles", List.of(role));
      all.put("troupe.node.data", data.toString());
      all.put("troupe.node.http.port", 0);
      if (role.equals("store")) {
        all.put("troupe.store.nodes", names);
        all.put("troupe.store.replication-factor", count);
      }
      all.put("pekko.remote.artery.canonical.port", ports.get(i));
      all.put("pekko.cluster.seed-nodes", List.of("pekko://troupe@127.0.0.1:" + ports.getFirst()));
      all.put("pekko.coordinated-shutdown.exit-jvm", "off");
      all.put("pekko.loglevel", "WARNING");
      all.put("pekko.cluster.distributed-data.durable.lmdb.dir", data.resolve("lmdb").toString());
      var config = NodeConfig.over(ConfigFactory.parseMap(all));
      nodes.add(Node.start(config, roles, (protocol, cause) -> {}));
    }
  }

  public List<ActorSystem<?>> systems() {
    return nodes.stream().<ActorSystem<?>>map(Node::system).toList();
  }

  /** Waits until node {@code from} has discovered the actor on node {@code at}, and returns it. */
  public <M> ActorRef<M> find(int from, ProtocolKey<M> protocol, int at)
      throws InterruptedException {
    var here = LiveNode.of(new NodeId("n" + from), nodes.get(from).system(), Trace.none());
    var peers = here.discovery().peers(protocol);
    var replica = new NodeId("n" + at);
    while (peers.find(replica).isEmpty()) {
      TimeUnit.MILLISECONDS.sleep(50);
    }
    return peers.find(replica).orElseThrow();
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.system().terminate());
    nodes.forEach(node -> node.system().getWhenTerminated().toCompletableFuture().join());
  }
}
