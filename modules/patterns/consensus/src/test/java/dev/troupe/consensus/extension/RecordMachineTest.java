package dev.troupe.consensus.extension;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.extension.RecordMachine.Command;
import dev.troupe.consensus.extension.RecordMachine.Query;
import dev.troupe.consensus.extension.RecordMachine.Result;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.consensus.state.Host;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.codec.Codecs;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.Simulation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

@Tag("slow")
class RecordMachineTest {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");

  /** Stands for the code of a release: commands behave as this says when they run. */
  private static UnaryOperator<String> code;

  record Names(Set<String> all) {}

  record Join(String name, int copies) implements Command<Names, Integer> {
    @Override
    public Result<Names, Integer> applyTo(Names names) {
      var next = new LinkedHashSet<>(names.all);
      next.add(code.apply(name).repeat(copies));
      return new Result<>(new Names(next), next.size());
    }
  }

  interface Later {
    record Join(String name, int copies, String title) implements Command<Names, Integer> {
      @Override
      public Result<Names, Integer> applyTo(Names names) {
        return new RecordMachineTest.Join(title + name, copies).applyTo(names);
      }
    }
  }

  /** Changes the state in place, and only then decides. */
  record JoinInPlace(String name, int replyBytes) implements Command<Names, String> {
    @Override
    public Result<Names, String> applyTo(Names names) {
      names.all.add(name);
      if (name.startsWith("banned")) {
        throw new RejectedException("banned");
      }
      return new Result<>(names, names.all.size() + " ".repeat(replyBytes));
    }
  }

  record Clear() implements Command<Names, Void> {
    @Override
    public Result<Names, Void> applyTo(Names names) {
      return new Result<>(new Names(Set.of()), null);
    }
  }

  record All() implements Query<Names, List<String>> {
    @Override
    public List<String> answer(Names names) {
      return List.copyOf(names.all);
    }
  }

  private final Map<String, RecordMachine<Names>> machines = new TreeMap<>();
  private Simulation sim;

  private Release release(boolean hasClear, int featureLevel) {
    return Release.of(
            "1.0.0",
            node ->
                Behaviors.setup(
                    context -> {
                      var consensus = Consensus.get(context.getSystem());
                      var empty = new Names(Set.of());
                      machines.put(
                          node.id().name(),
                          hasClear
                              ? consensus.stateMachine(
                                  "names",
                                  empty,
                                  Join.class,
                                  JoinInPlace.class,
                                  Clear.class,
                                  All.class)
                              : consensus.stateMachine("names", empty, Join.class, All.class));
                      return Behaviors.empty();
                    }))
        .withSettings("troupe.replicated-log.max-feature-level = " + featureLevel);
  }

  private void start(Release release) {
    code = it -> it;
    sim =
        Simulation.seeded(1)
            .config(
                "troupe.voters = [n1, n2, n3], troupe.replicated-log.snapshot-every-entries = 60")
            .nodes(3, release)
            .start();
    sim.runFor(ofSeconds(3));
  }

  @AfterEach
  void stop() {
    if (sim != null) {
      sim.close();
    }
  }

  private void deploy(String node, Release release) {
    sim.node(node).deploy(release);
    sim.node(node).crash();
    sim.node(node).restart();
    sim.runFor(ofSeconds(4));
  }

  private CompletableFuture<Object> send(
      String node, Function<RecordMachine<Names>, CompletionStage<?>> call) {
    var outcome = new CompletableFuture<Object>();
    sim.node(node)
        .call(
            "request",
            system ->
                call.apply(machines.get(node))
                    .handle((value, e) -> outcome.complete(e == null ? value : e)));
    return outcome;
  }

  private Object await(String node, Function<RecordMachine<Names>, CompletionStage<?>> call) {
    var outcome = send(node, call);
    sim.eventually(ofSeconds(30), "the call completes", outcome::isDone);
    return outcome.join();
  }

  private Object join(String name) {
    return await("n1", it -> it.submit(new Join(name, 1)));
  }

  private void allVotersHave(List<String> names) {
    VOTERS.forEach(
        node -> assertThat(await(node, it -> it.query(new All()))).as(node).isEqualTo(names));
  }

  @Test
  void newCodeAndSnapshotsChangeNeitherAppliedNorRejectedCommands() {
    start(release(false, 3));
    code = it -> it.equals("bug") ? null : it;
    assertThat(join("bug")).isInstanceOf(RejectedException.class);
    var names = IntStream.range(0, 30).mapToObj(it -> "customer-" + it).toList();
    names.forEach(this::join);

    code = it -> "changed";
    VOTERS.forEach(node -> deploy(node, release(false, 3)));

    allVotersHave(names);
    assertThat(sim.log()).anyMatch(line -> line.contains("Join threw an exception"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 200})
  void rejectedCommandLeavesNoChangeThatItMadeInPlace(int earlierNames) {
    start(release(true, 3));
    var accepted = new ArrayList<String>();
    IntStream.range(0, earlierNames).forEach(i -> accepted.add("earlier-customer-" + i));
    accepted.forEach(this::join);

    var random = new Random(earlierNames);
    var replies = new LinkedHashMap<String, CompletableFuture<Object>>();
    for (int i = 0; i < 40; i++) {
      String name = List.of("new", "new", "banned", "verbose").get(random.nextInt(4)) + i;
      var command = new JoinInPlace(name, name.startsWith("verbose") ? 2_000_000 : 0);
      replies.put(name, send("n1", it -> it.submit(name, command)));
    }
    sim.runFor(ofSeconds(3));

    var sizes = new ArrayList<Integer>();
    replies.forEach(
        (name, reply) -> {
          if (name.startsWith("new")) {
            accepted.add(name);
            sizes.add(Integer.valueOf((String) reply.join()));
          } else {
            assertThat(reply.join()).isInstanceOf(RejectedException.class);
          }
        });
    assertThat(sizes).doesNotHaveDuplicates().allMatch(it -> it <= accepted.size());
    assertThat(await("n2", it -> it.query(new All()).thenApply(Set::copyOf)))
        .isEqualTo(Set.copyOf(accepted));
  }

  @Test
  void commandIsAcceptedOnlyWhileAllVotersKnowItAndSurvivesARollback() {
    start(release(false, 3));
    join("ada");
    for (String node : List.of("n1", "n2")) {
      deploy(node, release(true, 3));
      assertThat(await("n1", it -> it.submit(new Clear())))
          .isInstanceOf(UnavailableException.class)
          .asString()
          .contains("n3] do not know the command 'Clear'");
    }
    deploy("n3", release(true, 3));
    assertThat(await("n1", it -> it.submit(new Clear()))).isNull();

    VOTERS.forEach(node -> deploy(node, release(false, 3)));
    join("bob");
    allVotersHave(List.of("bob"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3"})
  void voterThatDivergedUnderTheFormerFormatIsRebuiltFromTheMajority(String odd) {
    start(release(true, 2));
    await("n1", it -> it.submit(new Clear()));
    join("ada");
    for (String node : VOTERS) {
      code = it -> node.equals(odd) ? "replayed differently" : it;
      deploy(node, release(true, 3));
    }

    allVotersHave(List.of("ada"));
    assertThat(sim.log())
        .filteredOn(line -> line.contains("state differs"))
        .singleElement()
        .asString()
        .contains(odd);
    code = it -> "changed";
    VOTERS.forEach(node -> deploy(node, release(false, 3)));
    allVotersHave(List.of("ada"));
  }

  @Test
  void snapshotsOfTheFormerFormatKeepTheirOrder() {
    start(release(false, 2));
    var names = IntStream.range(0, 70).mapToObj(it -> "customer-" + it).toList();
    names.forEach(this::join);
    VOTERS.forEach(node -> deploy(node, release(false, 3)));

    allVotersHave(names);
  }

  @Test
  void idempotencyKeyReturnsTheFirstReplyOnAnyNodeAndAfterRestarts() {
    start(release(false, 3));
    var racing =
        VOTERS.stream()
            .map(node -> send(node, it -> it.submit("key", new Join("ada", 1))))
            .toList();
    sim.runFor(ofSeconds(1));
    VOTERS.forEach(node -> deploy(node, release(false, 3)));

    assertThat(racing).allMatch(it -> it.getNow(0).equals(1));
    assertThat(await("n2", it -> it.submit("key", new Join("ada", 1)))).isEqualTo(1);
    assertThat(await("n2", it -> it.submit("key", new Join("late", 1))))
        .isInstanceOf(RejectedException.class)
        .asString()
        .contains("A different Join", "'key'");
    assertThat(await("n2", it -> it.submit("other", new Join("bob", 1)))).isEqualTo(2);
    assertThat(await("n2", it -> it.submit("", new Join("bob", 1))))
        .isInstanceOf(RejectedException.class);
  }

  @Test
  void retryIsRecognizedAfterADeployHasFilledANewField() {
    start(release(false, 3));
    assertThat(await("n1", it -> it.submit("key", new Join("ada", 1)))).isEqualTo(1);
    var later =
        Release.of(
            "1.0.0",
            node ->
                Behaviors.setup(
                    context -> {
                      machines.put(
                          node.id().name(),
                          Consensus.get(context.getSystem())
                              .stateMachine(
                                  "names", new Names(Set.of()), Later.Join.class, All.class));
                      return Behaviors.empty();
                    }));
    VOTERS.forEach(node -> deploy(node, later));

    assertThat(await("n2", it -> it.submit("key", new Later.Join("ada", 1, "Dr")))).isEqualTo(1);
    allVotersHave(List.of("ada"));
  }

  @Test
  void outcomeMayExceedAnEntryAndOneThatCannotBeStoredFailsAlone() {
    start(release(false, 3));
    code = it -> it.equals("bad") ? "\uD800" : it;
    var calls =
        Stream.of("a", "b", "bad", "c")
            .map(name -> send("n1", it -> it.submit(new Join(name, 300_000))))
            .toList();
    sim.runFor(ofSeconds(2));

    assertThat(calls.get(2).getNow(0)).isInstanceOf(RejectedException.class);
    assertThat(calls).map(it -> it.getNow(0)).contains(1, 2, 3);
  }

  @Test
  void eachVoterWarnsOnceOfALargeState() {
    start(release(false, 3));
    assertThat(await("n1", it -> it.submit(new Join("a", 4_000_000)))).isEqualTo(1);
    assertThat(sim.events()).noneMatch(it -> it.what().equals("state-large"));

    assertThat(await("n1", it -> it.submit(new Join("b", 200_000)))).isEqualTo(2);
    assertThat(join("c")).isEqualTo(3);
    sim.runFor(ofSeconds(1));
    assertThat(sim.events()).filteredOn(it -> it.what().equals("state-large")).hasSize(3);
  }

  @Test
  void commandThatHangsIsRejectedAndLaterOnesRun(@TempDir Path folder) {
    code =
        it ->
            it.equals("hangs")
                ? Callbacks.call(new CompletableFuture<String>()::get, e -> "interrupted")
                : it;
    var kit =
        ActorTestKit.create(
            ConfigFactory.load(
                ConfigFactory.parseMap(
                    Map.of(
                        "troupe.data-directory",
                        folder.toString(),
                        "troupe.replicated-log.timeout",
                        "30s"))));
    try {
      var names =
          Consensus.get(kit.system()).stateMachine("names", new Names(Set.of()), Join.class);
      var hanging = names.submit(new Join("hangs", 1)).toCompletableFuture();

      assertThatThrownBy(hanging::join)
          .hasCauseInstanceOf(RejectedException.class)
          .hasMessageContaining("did not return");
      assertThat(names.submit(new Join("ada", 1)).toCompletableFuture().join()).isOne();
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void ofDifferentCommandsThatRaceForAKeyOnlyOneSucceeds() {
    start(release(false, 3));
    var racing =
        Stream.of("a", "b", "c")
            .map(name -> send("n1", it -> it.submit("key", new Join(name, 1))))
            .toList();
    sim.runFor(ofSeconds(1));

    assertThat(racing)
        .map(it -> it.getNow(0))
        .containsOnlyOnce(1)
        .filteredOn(RejectedException.class::isInstance)
        .hasSize(2);
  }

  @Test
  void keyWithoutAFingerprintOrOfAnotherVersionStillAnswers() {
    var first = new RecordCalls.Fingerprint(1, 7, Optional.empty());
    var answer = new RecordCalls.Answer(RecordCalls.Kind.VALUE, "1", Optional.of(first));
    var released =
        (RecordCalls.Answer)
            RecordCodec.ENVELOPES.message(
                new CborRecords(Released.class).bytes(new Released.Answer("VALUE", "1")));

    assertThat(released.isFor(first)).isTrue();
    assertThat(answer.isFor(new RecordCalls.Fingerprint(2, 8, Optional.empty()))).isTrue();
    assertThat(answer.isFor(new RecordCalls.Fingerprint(1, 8, Optional.empty()))).isFalse();
    assertThat(new CborRecords(Released.class).message(RecordCodec.ENVELOPES.bytes(answer)))
        .isEqualTo(new Released.Answer("VALUE", "1"));
  }

  /** The stored form of version 0.4. */
  interface Released {
    @CborRecords.StoredAs("record-calls.answer")
    record Answer(String kind, String text) {}
  }

  @Test
  void eachCommandOfABatchHasItsOwnTimeoutAndMdc() {
    start(release(false, 3).withSettings("troupe.replicated-log.timeout = 30s"));
    code =
        name -> {
          Callbacks.call(
              () -> new CountDownLatch(1).await(name.equals("hangs") ? 999 : 2, TimeUnit.SECONDS),
              e -> false);
          return name + " " + MDC.get("troupeStep");
        };
    var calls =
        Stream.of("a", "b", "c", "hangs")
            .map(name -> send("n1", it -> it.submit(new Join(name, 1))))
            .toList();
    sim.runFor(ofSeconds(20));

    assertThat(calls.getLast().getNow(0))
        .isInstanceOf(RejectedException.class)
        .asString()
        .contains("did not return");
    assertThat(await("n1", it -> it.query(new All())))
        .asString()
        .contains("a Join", "b Join", "c Join")
        .doesNotContain("hangs");
  }

  /** Gives the test the replicas, to damage them. */
  private record Exposing(RecordCodec<Names> codec, Map<String, StateMachine> replicas)
      implements StateGroup.OwnMachine<RecordState<Names>> {
    @Override
    public byte[] bytes(Object message) {
      return codec.bytes(message);
    }

    @Override
    public Object message(byte[] bytes) {
      return codec.message(bytes);
    }

    @Override
    public StateMachine machine(Host<RecordState<Names>> host, StateGroup.Hosting hosting) {
      return replicas.computeIfAbsent(host.node().id().name(), it -> codec.machine(host, hosting));
    }
  }

  @Test
  void damagedReplicaServesNothingWrongAndIsRebuiltWhetherItLeadsOrNot() {
    var replicas = new TreeMap<String, StateMachine>();
    start(
        Release.of(
            "1.0.0",
            node ->
                Behaviors.setup(
                    context -> {
                      var system = context.getSystem();
                      var empty = new Names(Set.of());
                      var codec =
                          new RecordCodec<>(
                              new RecordTypes<>(
                                  Codecs.get(system), empty, List.of(Join.class, All.class)));
                      var client =
                          RaftGroup.start(
                              system,
                              new StateGroup<>(
                                  "names",
                                  new RecordState<>(empty),
                                  new Exposing(codec, replicas)));
                      machines.put(
                          node.id().name(),
                          new RecordMachine<>(new RaftGroup(system, node, "names"), client, codec));
                      return Behaviors.empty();
                    })));
    var names = new ArrayList<>(List.of("Ada"));
    join("Ada");
    for (String node : VOTERS) {
      var latin = StandardCharsets.ISO_8859_1;
      var replica = replicas.get(node);
      sim.runFor(ofSeconds(1))
          .node(node)
          .call(
              "damage",
              system ->
                  replica.restore(
                      new String(replica.snapshot(), latin).replace("Ada", "Eve").getBytes(latin)));
      allVotersHave(names);
      names.add(node);
      assertThat(join(node)).isEqualTo(names.size());
      sim.runFor(ofSeconds(3));
    }

    allVotersHave(names);
    assertThat(sim.log()).filteredOn(line -> line.contains("state differs")).hasSize(3);
    assertThat(sim.log()).filteredOn(line -> line.contains("state was rebuilt")).hasSize(3);
  }

  record Flags(Optional<BitSet> bits) {}

  record Raise() implements Command<Flags, Void> {
    @Override
    public Result<Flags, Void> applyTo(Flags flags) {
      return new Result<>(new Flags(Optional.of(BitSet.valueOf(new long[] {5}))), null);
    }
  }

  @Test
  void stateThatCannotBeStoredExactlyHoldsTheLevelOfAnOldGroupAndIsRejectedInANewOne() {
    var outcomes = new ArrayList<CompletableFuture<Void>>();
    var release = Release.of("1.0.0", node -> Behaviors.empty());
    Consumer<String> raise =
        group -> {
          sim.nodes()
              .forEach(
                  node ->
                      node.call(
                          "raise",
                          system ->
                              outcomes.add(
                                  Consensus.get(system)
                                      .stateMachine(group, new Flags(Optional.empty()), Raise.class)
                                      .submit(new Raise())
                                      .toCompletableFuture())));
          sim.runFor(ofSeconds(5));
        };
    start(release.withSettings("troupe.replicated-log.max-feature-level = 2"));
    raise.accept("old");
    VOTERS.forEach(node -> deploy(node, release));
    List.of("old", "old", "new").forEach(raise);

    assertThat(outcomes.subList(0, 9)).allSatisfy(it -> assertThat(it).isCompleted());
    assertThat(outcomes.getLast().exceptionNow())
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("Flags");
    assertThat(sim.log()).anyMatch(line -> line.contains("old stays below feature level 3"));
  }
}
