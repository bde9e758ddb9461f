package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.SwarmEntity.Command;
import dev.troupe.clusterjournal.SwarmEntity.Delete;
import dev.troupe.clusterjournal.SwarmEntity.Stop;
import dev.troupe.clusterjournal.SwarmEntity.Write;
import dev.troupe.core.node.NodeId;
import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.simulation.HostileInput;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Source;

/** Persistent actors that write, delete, move, stop and restart, and a consumer of their events. */
final class SwarmWorkload {

  static final int MAX_COMMAND_BYTES = 131_072;

  /** An actor, which may not have been spawned yet. */
  private final class Instance implements SwarmEntity.Listener {
    private final EntityModel model;
    private final SimulatedNode node;
    private final CompletableFuture<ActorRef> actor = new CompletableFuture<>();
    private final int period = strictPeriod;
    private EntityModel.Incarnation incarnation;

    Instance(EntityModel model, SimulatedNode node) {
      this.model = model;
      this.node = node;
      this.incarnation = model.start();
      instances.add(this);
      String name = "entity-" + ++counter;
      var props = Props.create(SwarmEntity.class, () -> new SwarmEntity(model, incarnation, this));
      node.call(
          "spawn",
          on ->
              actor.complete(
                  ((ExtendedActorSystem) on.classicSystem()).systemActorOf(props, name)));
    }

    void tell(Command... commands) {
      node.call(
          "tell",
          on -> actor.thenAccept(it -> List.of(commands).forEach(one -> it.tell(one, null))));
    }

    @Override
    public void reached(String what) {
      sim.reached(what);
    }

    @Override
    public void failed(EntityModel.Incarnation which, Throwable cause) {
      boolean isOrdinary = model.id.startsWith("entity");
      if (period == strictPeriod && healthy.contains(node) && isOrdinary && !which.hadRival()) {
        violations.add("the only actor of its id failed on a healthy node: " + cause);
      }
    }

    @Override
    public void restarted(EntityModel.Incarnation next) {
      incarnation = next;
    }

    @Override
    public void stopped() {
      instances.remove(this);
    }
  }

  final List<String> violations = new ArrayList<>();

  private final Simulation sim;
  private final RandomGenerator random;
  private final HostileInput input;
  private final Map<String, EntityModel> models = new TreeMap<>();
  private final List<Instance> instances = new ArrayList<>();
  private final List<Consumer<Instance>> operations = new ArrayList<>();
  private final Map<String, NavigableMap<Long, Object>> consumed = new TreeMap<>();
  private final int eventBytes;
  private List<SimulatedNode> healthy = List.of();
  private int strictPeriod;
  private Offset offset = Offset.noOffset();
  private int counter;
  private long snapshotBytes;
  private int consumers;

  SwarmWorkload(Simulation sim, Swarm swarm) {
    this.sim = sim;
    this.random = swarm.random("workload");
    this.input = swarm.input("entities");
    this.eventBytes = swarm.pick("event bytes", 10, 600, 2000);
    IntStream.range(0, swarm.pick("entities", 2, 8, 30)).forEach(i -> add("entity|" + i * 7919));
    if (swarm.enabled("hostile-ids")) {
      // Pekko itself rejects a blank id.
      Stream.generate(() -> input.string(512))
          .limit(6)
          .filter(id -> !id.trim().isEmpty())
          .forEach(this::add);
    }
    operation(true, 20, it -> it.tell(write(1 + random.nextInt(3), eventBytes, true)));
    operation(swarm.enabled("deletions"), 3, it -> it.tell(new Delete(1 + random.nextInt(3))));
    operation(swarm.enabled("delete-all"), 3, it -> it.tell(new Delete(0), write(1, 1, true)));
    operation(swarm.enabled("snapshots"), 2, this::takeSnapshot);
    operation(
        swarm.enabled("stops"), 3, it -> it.tell(write(1, 1, false), new Delete(2), new Stop()));
    operation(
        swarm.enabled("restarts"), 2, it -> it.tell(write(1, 1, false), new SwarmEntity.Restart()));
    operation(swarm.enabled("moves"), 3, this::move);
    operation(swarm.enabled("rivals"), 1, it -> new Instance(it.model, anyNode()));
    operation(swarm.enabled("bursts", 0.2), 1, it -> it.tell(write(rarely(1400, 20), 1, false)));
    operation(
        swarm.enabled("large-events", 0.3),
        1,
        it -> it.tell(write(1, rarely(input.size(MAX_COMMAND_BYTES - 6300), 1), true)));
    operation(
        swarm.enabled("hostile-tags", 0.3),
        1,
        it -> it.tell(new Write(List.of(event(1)), true, input.string(512))));
  }

  void takeOnlySnapshots() {
    operations.clear();
    operations.add(it -> it.tell(new SwarmEntity.TakeSnapshot(1)));
  }

  private void add(String id) {
    models.computeIfAbsent(id, it -> new EntityModel(it, violations::add));
  }

  private void operation(boolean isEnabled, int weight, Consumer<Instance> operation) {
    operations.addAll(Collections.nCopies(isEnabled ? weight : 0, operation));
  }

  private int rarely(int rare, int usual) {
    return random.nextInt(8) == 0 ? rare : usual;
  }

  private String event(int bytes) {
    return ++counter + "-".repeat(bytes);
  }

  private Write write(int events, int bytes, boolean isAtomic) {
    return new Write(
        Stream.generate(() -> event(bytes)).limit(events).toList(), isAtomic, SwarmEntity.TAG);
  }

  private void takeSnapshot(Instance it) {
    int bytes = rarely(rarely(250_000, 100), 100);
    snapshotBytes += bytes + 200;
    it.tell(new SwarmEntity.TakeSnapshot(bytes));
  }

  /** Returns an upper bound of the size of all snapshots that were not deleted. */
  long snapshotBytes() {
    return snapshotBytes;
  }

  /** Stops the actor at once, even during recovery, as a shard handoff that times out does. */
  private void move(Instance it) {
    it.node.call("stop", on -> it.actor.thenAccept(on.classicSystem()::stop));
  }

  private SimulatedNode anyNode() {
    var up = sim.nodes().stream().filter(SimulatedNode::isUp).toList();
    return up.get(random.nextInt(up.size()));
  }

  /** From now on, an actor without a rival must not fail on these nodes. */
  void expectNoFailuresOn(List<SimulatedNode> nodes) {
    strictPeriod++;
    healthy = nodes;
  }

  /** Forgets the actors of a node that has started again. */
  void nodeStarted(NodeId node) {
    for (Instance it : List.copyOf(instances)) {
      if (it.node.id().equals(node)) {
        it.incarnation.stopped();
        it.stopped();
      }
    }
  }

  /** Runs one random operation. */
  void step() {
    var model = List.copyOf(models.values()).get(random.nextInt(models.size()));
    var own = instances.stream().filter(it -> it.model == model && it.node.isUp()).toList();
    var instance =
        own.isEmpty() ? new Instance(model, anyNode()) : own.get(random.nextInt(own.size()));
    operations.get(random.nextInt(operations.size())).accept(instance);
  }

  void stop() {

    expectNoFailuresOn(List.of());
    List.copyOf(instances).forEach(this::move);
    sim.runFor(Duration.ofSeconds(1));
  }

  /** Recovers every actor, which checks it against its model, and runs the command on it. */
  void recoverAll(SimulatedNode node, Command command) {
    expectNoFailuresOn(List.of(node));
    models.values().forEach(model -> new Instance(model, node).tell(command, new Stop()));
    sim.eventually(
        Duration.ofSeconds(20),
        "all actors recover",
        () -> instances.stream().noneMatch(it -> it.node == node));
    sim.runFor(Duration.ofSeconds(1));
  }

  List<String> ordinaryIds() {
    return models.keySet().stream().filter(id -> id.startsWith("entity|")).toList();
  }

  static ClusterReadJournal queries(ActorSystem<?> system) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER);
  }

  /** Follows the tag on this node, and resumes from its offset after every failure. */
  void consume(SimulatedNode node) {
    int consumer = ++consumers;
    node.call(
        "consume",
        system -> {
          var journal = queries(system);
          // An older build has no consumer offsets.
          Supplier<CompletionStage<Done>> register =
              () ->
                  (Object) journal instanceof ConsumerOffsets offsets
                      ? offsets.seen("swarm", offset)
                      : CompletableFuture.completedStage(Done.getInstance());
          var progress =
              Source.tick(Duration.ofSeconds(1), Duration.ofSeconds(1), "tick")
                  .mapAsync(1, tick -> register.get())
                  .<EventEnvelope>mapConcat(done -> List.of());
          Source.completionStage(register.get())
              .flatMapConcat(done -> journal.eventsByTag(SwarmEntity.TAG, offset).merge(progress))
              .takeWhile(any -> consumer == consumers)
              .runForeach(this::consumed, system)
              .whenComplete((done, failure) -> resume(node, consumer));
        });
  }

  private void resume(SimulatedNode node, int consumer) {
    if (consumer == consumers) {
      sim.after(Duration.ofSeconds(1), () -> consume(node));
    }
  }

  private void consumed(EventEnvelope envelope) {
    var events = consumed.computeIfAbsent(envelope.persistenceId(), id -> new TreeMap<>());
    if (!events.tailMap(envelope.sequenceNr()).isEmpty()) {
      violations.add("the consumer received an event twice or out of order");
    }
    events.put(envelope.sequenceNr(), envelope.event());
    offset = envelope.offset();
  }

  boolean hasConsumedEverything() {
    return models.values().stream()
        .allMatch(
            model ->
                consumed
                    .getOrDefault(model.id, new TreeMap<>())
                    .entrySet()
                    .containsAll(model.acknowledged.entrySet()));
  }
}
