package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import dev.troupe.log.storage.AppendFile;
import dev.troupe.simulation.pekko.DiskSetup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pekko Streams run on a simulated node, deterministically and in virtual time. */
@Timeout(60)
class StreamsTest {

  record Twice(int number, ActorRef<Integer> replyTo) {}

  private static void note(List<String> notes, NodeContext node, Object what) {
    notes.add(what + " at " + node.monotonic().nanos() / 1_000_000 + " ms");
  }

  /** Ticks, an asynchronous boundary, and an actor that is asked. */
  private static Behavior<Object> streaming(NodeContext node, List<String> notes) {
    return Behaviors.setup(
        context -> {
          ActorRef<Twice> doubling =
              context.spawn(
                  Behaviors.<Twice>receiveMessage(
                      asked -> {
                        asked.replyTo().tell(2 * asked.number());
                        return Behaviors.same();
                      }),
                  "doubling");
          ActorSystem<Void> system = context.getSystem();
          Source.tick(Duration.ofSeconds(1), Duration.ofSeconds(2), 1)
              .scan(0, Integer::sum)
              .drop(1)
              .take(3)
              .async()
              .mapAsync(
                  2,
                  number ->
                      AskPattern.<Twice, Integer>ask(
                          doubling,
                          replyTo -> new Twice(number, replyTo),
                          Duration.ofSeconds(1),
                          system.scheduler()))
              .runForeach(number -> note(notes, node, number), system)
              .thenRun(() -> note(notes, node, "done"));
          return Behaviors.empty();
        });
  }

  @Test
  void streamRunsDeterministicallyInVirtualTime() {
    List<String> hashes = new ArrayList<>();
    for (int run = 0; run < 2; run++) {
      List<String> notes = new ArrayList<>();
      try (Simulation sim = Simulation.seeded(1).nodes(2, node -> streaming(node, notes)).start()) {
        sim.runFor(Duration.ofSeconds(10));
        hashes.add(sim.trace().hash());
      }
      assertThat(notes)
          .hasSize(8)
          .containsSubsequence("2 at 1000 ms", "4 at 3000 ms", "6 at 5000 ms", "done at 5000 ms");
    }
    assertThat(hashes.getFirst()).isEqualTo(hashes.getLast());
  }

  /** The first actor starts the materializer. The second would deadlock if it ran meanwhile. */
  @Test
  void twoActorsStartTheirFirstStreamsAtTheSameMoment() {
    List<String> notes = new ArrayList<>();
    Behavior<Object> guardian =
        Behaviors.setup(
            context -> {
              for (String name : List.of("one", "two")) {
                context.spawn(
                    Behaviors.setup(
                        child -> {
                          Source.single(name).runForeach(notes::add, child.getSystem());
                          return Behaviors.empty();
                        }),
                    name);
              }
              return Behaviors.empty();
            });
    var world = Simulation.seeded(1).nodes(1, node -> guardian);
    try (Simulation sim = world.blockedAfter(Duration.ofSeconds(3)).start()) {
      sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(notes).containsExactlyInAnyOrder("one", "two");
  }

  /** The guardian's step is older than that of the second actor, which must not run first. */
  @Test
  void systemActorWaitsWhileAnotherStepStartsTheMaterializer() {
    List<String> notes = new ArrayList<>();
    Behavior<String> streaming =
        Behaviors.receive(
            (context, name) -> {
              Source.single(name).runForeach(notes::add, context.getSystem());
              return Behaviors.same();
            });
    List<ActorRef<String>> second = new ArrayList<>();
    var world = Simulation.seeded(1).nodes(1, node -> Behaviors.empty());
    try (Simulation sim = world.blockedAfter(Duration.ofSeconds(10)).start()) {
      sim.node("n1")
          .call(
              "spawn", system -> second.add(system.systemActorOf(streaming, "two", Props.empty())));
      sim.runFor(Duration.ofSeconds(1));
      sim.node("n1")
          .call(
              "stream",
              system -> {
                system.systemActorOf(Behaviors.empty(), "other", Props.empty());
                second.getFirst().tell("two");
                Source.single("one").runForeach(notes::add, system);
              });
      sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(notes).containsExactlyInAnyOrder("one", "two");
  }

  /** Tasks submitted after the disk wait are scheduled for later, including the stream's actors. */
  @Test
  void aStreamStartsInAStepThatHasWaitedForItsDisk() {
    List<String> notes = new ArrayList<>();
    try (Simulation sim =
        Simulation.seeded(1).nodes(1, node -> writingFirst(node, notes)).start()) {
      sim.node("n1").disk().slow(1_000);
      sim.node("n1").tell("go");
      sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(notes).hasSize(2).allMatch(note -> !note.endsWith(" 0 ms"));
  }

  /** The step of the system guardian, which starts the stream's actors, waits for the CPU. */
  @Test
  void streamStartsOnASlowCpu() {
    List<String> notes = new ArrayList<>();
    try (Simulation sim = Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).start()) {
      SimulatedNode node = sim.runFor(Duration.ofSeconds(1)).node("n1");
      node.slowCpu(Duration.ofMillis(10));
      node.call("spawn", system -> system.systemActorOf(Behaviors.empty(), "other", Props.empty()));
      sim.runFor(Duration.ofMillis(1));
      node.call("stream", system -> Source.single("element").runForeach(notes::add, system));
      sim.runFor(Duration.ofSeconds(2));
    }
    assertThat(notes).containsExactly("element");
  }

  private static Behavior<Object> writingFirst(NodeContext node, List<String> notes) {
    return Behaviors.receive(
        (context, message) -> {
          write(context.getSystem());
          Source.range(1, 2).runForeach(number -> note(notes, node, number), context.getSystem());
          return Behaviors.same();
        });
  }

  private static void write(ActorSystem<?> system) throws IOException {
    var folder = system.settings().setup().get(DiskSetup.class).orElseThrow().folder("own");
    try (AppendFile file = folder.openForAppend("file")) {
      file.append(ByteBuffer.allocate(100_000));
      file.force();
    }
  }
}
