package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.simulation.network.Messages;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Test;

/** Each check fails a run that violates it, and only when it is on. */
class CheckTest {

  public record Blob(List<byte[]> parts, Optional<String> name) implements Wire {}

  public record Forgetful(String kept, @JsonIgnore String lost) implements Wire {}

  public record Bag(Set<Blob> blobs, AtomicInteger count) implements Wire {}

  public record Point(int x, int y) {}

  public record Unreadable(Map<Point, String> byPoint) implements Wire {}

  public record Unwritable() implements Wire {
    @JsonProperty
    public String broken() {
      throw new IllegalStateException("this property cannot be written");
    }
  }

  public record Text(List<String> lines) implements Wire {}

  private static final ProtocolKey<Wire> MESSAGES = new ProtocolKey<>("messages", Wire.class);

  /** Persists each command as its state. */
  private static final class Register extends DurableStateBehavior<Wire, Wire> {
    Register() {
      super(PersistenceId.ofUniqueId("register"));
    }

    @Override
    public Wire emptyState() {
      return blob(0);
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Wire, Wire>
        commandHandler() {
      return (state, command) -> Effect().persist(command);
    }
  }

  /** Persists each command as an event, and then saves a fixed snapshot. */
  private static final class Recorder extends EventSourcedBehavior<Wire, Wire, Wire> {
    private final Wire state;

    Recorder(Wire state) {
      super(PersistenceId.ofUniqueId("recorder"));
      this.state = state;
    }

    @Override
    public Wire emptyState() {
      return state;
    }

    @Override
    public CommandHandler<Wire, Wire, Wire> commandHandler() {
      return (current, command) -> Effect().persist(command);
    }

    @Override
    public EventHandler<Wire, Wire> eventHandler() {
      return (current, event) -> current;
    }

    @Override
    public boolean shouldSnapshot(Wire current, Wire event, long sequenceNr) {
      return true;
    }
  }

  private static Blob blob(int bytes) {
    return new Blob(List.of(new byte[bytes]), Optional.of("a"));
  }

  private static void assertViolates(
      Check check, SimulationBuilder world, Wire command, String... message) {
    assertThatNoException().isThrownBy(() -> run(world.withoutCheck(check), command));
    assertThatThrownBy(() -> run(world.check(check), command))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContainingAll(message);
  }

  private static void run(SimulationBuilder world, Wire command) {
    try (Simulation sim = world.start()) {
      sim.runFor(Duration.ofSeconds(1));
      sim.node("n1").tell(command);
      sim.runFor(Duration.ofSeconds(1));
    }
  }

  private static SimulationBuilder recorder(Wire state) {
    return Simulation.seeded(1).node("n1", node -> new Recorder(state));
  }

  @Test
  void arraysInsideRecordsAreComparedByContent() {
    assertThatNoException()
        .isThrownBy(() -> run(recorder(blob(3)).check(Check.READ_BACK), blob(5)));
  }

  @Test
  void setsAndCountersWithoutEqualsAreComparedByContent() {
    var bag =
        new Bag(new HashSet<>(List.of(blob(1), blob(2), blob(3), blob(4))), new AtomicInteger(1));
    assertThatNoException().isThrownBy(() -> run(recorder(bag).check(Check.READ_BACK), bag));
  }

  @Test
  void eventThatLosesAFieldFailsTheRun() {
    assertViolates(
        Check.READ_BACK,
        recorder(blob(1)),
        new Forgetful("a", "b"),
        "an event of class",
        "value.lost was 'b' and is 'null'");
  }

  @Test
  void snapshotThatCannotBeDeserializedFailsTheRun() {
    assertViolates(
        Check.READ_BACK,
        recorder(new Unreadable(Map.of(new Point(1, 2), "a"))),
        blob(1),
        "a snapshot of class",
        "'recorder' on n1, cannot be deserialized");
  }

  @Test
  void snapshotThatCannotBeSerializedFailsTheRun() {
    assertViolates(
        Check.READ_BACK,
        recorder(new Unwritable()),
        blob(1),
        "a snapshot of class",
        "cannot be serialized");
  }

  @Test
  void durableStateThatLosesAFieldFailsTheRun() {
    var world =
        Simulation.seeded(1)
            .config(
                "pekko.persistence.state.plugin = states, states.class = "
                    + StateOnDisk.class.getName())
            .node("n1", node -> new Register());
    assertThatNoException().isThrownBy(() -> run(world.check(Check.READ_BACK), blob(1)));
    assertViolates(
        Check.READ_BACK, world, new Forgetful("a", "b"), "a durable state of class", "value.lost");
  }

  /** The guardian of n1 forwards each message to the guardian of n2. */
  private static SimulationBuilder forwarding() {
    return Simulation.seeded(1)
        .nodes(
            2,
            node ->
                Behaviors.<Wire>setup(
                    context -> {
                      node.discovery().announce(MESSAGES, context.getSelf());
                      return Behaviors.receiveMessage(
                          message -> {
                            if (node.id().name().equals("n1")) {
                              node.discovery().peers(MESSAGES).tell(new NodeId("n2"), message);
                            }
                            return Behaviors.same();
                          });
                    }));
  }

  @Test
  void messageLargerThanTheFrameFailsTheRun() {
    var world = forwarding();
    assertThatNoException().isThrownBy(() -> run(world.check(Check.FRAME_SIZE), blob(250_000)));
    assertViolates(Check.FRAME_SIZE, world, blob(270_000), "maximum-frame-size");
  }

  @Test
  void copiedMessageLargerThanTheFrameFailsTheRun() {
    var world = forwarding().messages(Messages.COPIED).check(Check.FRAME_SIZE);
    assertThatNoException().isThrownBy(() -> run(world, new Text(List.of("x".repeat(250_000)))));
    assertViolates(
        Check.FRAME_SIZE, world, new Text(List.of("x".repeat(270_000))), "maximum-frame-size");
  }

  @Test
  void largeFrameAppliesOnlyToLargeMessageDestinations() {
    String destinations = "pekko.remote.artery.large-message-destinations = [\"%s\"]";
    var large = forwarding().config(destinations.formatted("/user")).check(Check.FRAME_SIZE);
    assertThatNoException().isThrownBy(() -> run(large, blob(270_000)));
    assertViolates(Check.FRAME_SIZE, large, blob(2_200_000), "maximum-large-frame-size");
    var other = forwarding().config(destinations.formatted("/user/other/*"));
    assertViolates(Check.FRAME_SIZE, other, blob(270_000), "maximum-frame-size");
  }

  private static SimulationBuilder timer(Duration delay) {
    return parent(
        context -> {
          context.scheduleOnce(delay, context.getSelf(), blob(1));
          return idle();
        });
  }

  @Test
  void timerAboveTheLimitOfPekkosSchedulerFailsTheRun() {
    assertThatNoException()
        .isThrownBy(() -> run(timer(Duration.ofDays(248)).check(Check.TIMER_LIMIT), blob(1)));
    assertViolates(
        Check.TIMER_LIMIT, timer(Duration.ofDays(249)), blob(1), "of 249 days", "above 248 days");
  }

  private static SimulationBuilder parent(Function<ActorContext<Wire>, Behavior<Wire>> setup) {
    return Simulation.seeded(1).node("n1", node -> Behaviors.setup(setup::apply));
  }

  private static Behavior<Wire> idle() {
    return Behaviors.receiveMessage(message -> Behaviors.same());
  }

  @Test
  void unwatchedChildOfTroupeFailsTheRun() {
    assertViolates(
        Check.CHILDREN_WATCHED,
        parent(context -> TroupeLibrary.spawn(context, idle(), false)),
        blob(1),
        "/user/child on n1, spawned at TroupeLibrary.java:",
        "neither watched nor supervised");
  }

  @Test
  void supervisorThatCanLetTheChildStopIsNotEnough() {
    var stopping = Behaviors.supervise(idle()).onFailure(SupervisorStrategy.stop());
    var narrow =
        Behaviors.supervise(idle())
            .onFailure(IllegalStateException.class, SupervisorStrategy.restart());
    var limit = SupervisorStrategy.restart().withLimit(3, Duration.ofMinutes(1));
    var limited = Behaviors.supervise(idle()).onFailure(RuntimeException.class, limit);
    var limitedInside = Behaviors.supervise(limited).onFailure(SupervisorStrategy.restart());
    for (Behavior<Wire> child : List.of(stopping, narrow, limited, limitedInside)) {
      assertViolates(
          Check.CHILDREN_WATCHED,
          parent(context -> TroupeLibrary.spawn(context, child, false)),
          blob(1),
          "neither watched nor supervised");
    }
  }

  @Test
  void unsupervisedSystemActorOfTroupeFailsTheRun() {
    assertViolates(
        Check.CHILDREN_WATCHED,
        parent(context -> TroupeLibrary.spawnSystemActor(context, idle(), false)),
        blob(1),
        "/system/extension on n1, spawned at TroupeLibrary.java:");
  }

  @Test
  void watchedAndRestartedChildrenAndThoseOfTheApplicationPass() {
    var restarted = Behaviors.supervise(idle()).onFailure(SupervisorStrategy.restart());
    for (SimulationBuilder world :
        List.of(
            parent(context -> TroupeLibrary.spawn(context, idle(), true)),
            parent(context -> TroupeLibrary.spawn(context, restarted, false)),
            parent(context -> TroupeLibrary.spawnSystemActor(context, idle(), true)),
            parent(context -> TroupeLibrary.spawnSystemActor(context, restarted, false)),
            parent(
                context -> {
                  context.spawn(idle(), "child");
                  return idle();
                }))) {
      assertThatNoException().isThrownBy(() -> run(world.check(Check.CHILDREN_WATCHED), blob(1)));
    }
  }
}
