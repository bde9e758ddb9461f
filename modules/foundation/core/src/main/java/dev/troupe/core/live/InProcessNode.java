package dev.troupe.core.live;

import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.node.WallClock;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** One of several nodes in a single actor system, for tests. Its subclass supplies the trace. */
@API(status = API.Status.INTERNAL)
public abstract class InProcessNode implements NodeContext {

  /** Where the nodes of one test find each other. */
  public static class Registry {
    private final Map<String, ActorRef<?>> actors = new ConcurrentHashMap<>();
  }

  private final NodeId id;
  private final Registry registry;
  private final long seed;
  private final MonotonicClock monotonic;
  private final WallClock wall;

  protected InProcessNode(
      String id, Registry registry, long seed, MonotonicClock monotonic, WallClock wall) {
    this.id = new NodeId(id);
    this.registry = registry;
    this.seed = seed;
    this.monotonic = monotonic;
    this.wall = wall;
  }

  @Override
  public NodeId id() {
    return id;
  }

  @Override
  public MonotonicClock monotonic() {
    return monotonic;
  }

  @Override
  public WallClock wall() {
    return wall;
  }

  @Override
  public RandomGenerator random(String purpose) {
    return new SplittableRandom(seed + 31L * id.hashCode() + purpose.hashCode());
  }

  @Override
  public Discovery discovery() {
    return new Discovery() {
      @Override
      public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
        registry.actors.put(protocol.name() + "@" + id, actor);
      }

      @Override
      public <M> Peers<M> peers(ProtocolKey<M> protocol) {
        return node ->
            Optional.ofNullable(registry.actors.get(protocol.name() + "@" + node))
                .map(actor -> actor.<M>unsafeUpcast());
      }
    };
  }
}
