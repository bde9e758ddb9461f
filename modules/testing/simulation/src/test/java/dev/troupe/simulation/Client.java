package dev.troupe.simulation;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Sends an addition to all counters every 100 ms. It is acknowledged once a majority has replied.
 */
public final class Client extends AbstractBehavior<Object> {

  private enum Tick {
    ADD
  }

  /** Reads all counters. */
  public record Read() {}

  /** The client's observations, for the test. */
  public static final class Results {
    public final TreeSet<Long> acknowledged = new TreeSet<>();
    public final Map<String, TreeSet<Long>> counted = new TreeMap<>();
    private final TreeSet<Long> acknowledgedBeforeReading = new TreeSet<>();
    private long operations;

    /** Returns the acknowledged operations that were missing on a majority at the last read. */
    public List<Long> lost(int replicas) {
      return acknowledgedBeforeReading.stream()
          .filter(
              operation ->
                  counted.values().stream().filter(node -> node.contains(operation)).count()
                      <= replicas / 2)
          .toList();
    }
  }

  private final NodeContext node;
  private final List<String> replicas;
  private final Results results;
  private final Map<Long, TreeSet<String>> acks = new TreeMap<>();

  private Client(
      ActorContext<Object> context, NodeContext node, List<String> replicas, Results results) {
    super(context);
    this.node = node;
    this.replicas = replicas;
    this.results = results;
  }

  public static Behavior<Object> create(NodeContext node, List<String> replicas, Results results) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(Tick.ADD, Duration.ofMillis(100));
                  return new Client(context, node, replicas, results);
                }));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Tick.ADD, this::add)
        .onMessage(Counter.Ack.class, this::acknowledged)
        .onMessage(Read.class, read -> read())
        .onMessage(
            Counter.Counted.class,
            counted -> {
              results.counted.put(counted.node(), counted.operations());
              return this;
            })
        .build();
  }

  private Behavior<Object> add() {
    long operation = results.operations++; // unique across incarnations
    acks.put(operation, new TreeSet<>());
    return send(new Counter.Add(operation, self()));
  }

  private Behavior<Object> read() {
    results.acknowledgedBeforeReading.addAll(results.acknowledged);
    return send(new Counter.Get(self()));
  }

  /** Ignores replies to a previous incarnation. */
  private Behavior<Object> acknowledged(Counter.Ack ack) {
    TreeSet<String> heard = acks.get(ack.operation());
    if (heard != null && heard.add(ack.node()) && heard.size() == replicas.size() / 2 + 1) {
      results.acknowledged.add(ack.operation());
    }
    return this;
  }

  private Behavior<Object> send(Counter.Command command) {
    replicas.forEach(
        replica -> node.discovery().peers(Counter.KEY).tell(new NodeId(replica), command));
    return this;
  }

  private <M> ActorRef<M> self() {
    return getContext().getSelf().narrow();
  }
}
