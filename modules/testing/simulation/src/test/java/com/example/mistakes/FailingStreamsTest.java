package com.example.mistakes;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.SimulationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.RestartSink;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pekko does not even log these failures of an application's streams. */
@Tag("slow")
class FailingStreamsTest {
  private final List<String> poisoned = new ArrayList<>();

  private static ClusterCheck check(Consumer<ActorSystem<?>> start) {
    var check =
        ClusterCheck.of(
            node ->
                Behaviors.setup(
                    context -> {
                      start.accept(context.getSystem());
                      return Behaviors.empty();
                    }));
    Stream.of(ClusterStage.values()).forEach(check::without);
    return check.config("pekko.actor.provider = cluster");
  }

  private static Source<String, Cancellable> ticks() {
    return Source.tick(ofSeconds(1), ofSeconds(1), "tick");
  }

  private String poison(String element) {
    poisoned.add(element);
    throw new ArithmeticException("poison");
  }

  private static void assertFails(ClusterCheck check, String... parts) {
    assertThatThrownBy(() -> check.run(1))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContainingAll(parts);
  }

  @Test
  void daemonProcessPassesOnlyIfANodeHasItsRole() {
    Consumer<ActorSystem<?>> start =
        it ->
            ShardedDaemonProcess.get(it)
                .init(
                    String.class,
                    "items",
                    1,
                    number -> Behaviors.ignore(),
                    ShardedDaemonProcessSettings.create(it).withRole("read-model"),
                    Optional.empty());
    assertFails(check(start), "sharded-daemon-process-items runs nowhere", "its role");
    check(start).config("pekko.cluster.roles = [read-model]").run(1);
  }

  @Test
  void entitiesPassOnlyIfANodeHasTheirRole() {
    var carts =
        Entity.of(EntityTypeKey.create(String.class, "CartProxy"), it -> Behaviors.ignore());
    Consumer<ActorSystem<?>> start = it -> ClusterSharding.get(it).init(carts.withRole("write"));
    assertFails(check(start), "CartProxy runs nowhere", "its role");
    check(start).config("pekko.cluster.roles = [write]").run(1);
  }

  @Test
  void streamThatFailsOnceAndStaysDownFails() {
    assertFails(
        check(it -> ticks().map(this::poison).run(it)),
        "FailingStreamsTest.java",
        "poison",
        "was not started again");
  }

  @Test
  void restartSourceThatGivesUpFails() {
    var twice =
        RestartSettings.create(ofSeconds(1), ofSeconds(1), 0).withMaxRestarts(2, ofSeconds(100));
    assertFails(
        check(
            it ->
                RestartSource.onFailuresWithBackoff(twice, () -> ticks().map(this::poison))
                    .run(it)),
        "poison",
        "was not started again");
  }

  @Test
  void streamThatKeepsDroppingElementsFails() {
    var resuming = ActorAttributes.withSupervisionStrategy(Supervision.getResumingDecider());
    assertFails(
        check(it -> ticks().map(this::poison).withAttributes(resuming).run(it)),
        "a stream dropped an element",
        "poison");
  }

  @Test
  void sinkThatKeepsRestartingFails() {
    var backoff = RestartSettings.create(ofSeconds(1), ofSeconds(1), 0);
    var sink = RestartSink.withBackoff(backoff, () -> Sink.foreach(this::poison));
    assertFails(check(it -> ticks().runWith(sink, it)), "keeps failing", "poison");
  }

  @Test
  void substreamThatStaysDownFails() {
    assertFails(
        check(it -> ticks().groupBy(1, tick -> tick).to(Sink.foreach(this::poison)).run(it)),
        "was not started again");
  }

  @Test
  void sinkFromTheMaterializerThatStaysDownFails() {
    var sink = Sink.fromMaterializer((materializer, attributes) -> Sink.foreach(this::poison));
    assertFails(check(it -> ticks().runWith(sink, it)), "was not started again");
  }

  @Test
  void streamThatAKillSwitchHasEndedElsewhereIsNotFinite() {
    var stream = ticks().viaMat(KillSwitches.single(), Keep.right()).to(Sink.foreach(this::poison));
    assertFails(
        check(
            it -> {
              stream.run(it).shutdown();
              stream.run(it);
            }),
        "was not started again");
  }

  @Test
  void finiteStreamFromTheSameLineExcusesNoEndlessOne() {
    assertFails(
        check(
            system ->
                List.of(Source.single("once"), ticks().map(this::poison))
                    .forEach(it -> it.run(system))),
        "was not started again");
  }

  @Test
  void similarStreamFromAnotherLineIsNoRestart() {
    assertFails(
        check(
            system ->
                ticks()
                    .map(this::poison)
                    .run(system)
                    .whenComplete((done, failure) -> ticks().map(String::strip).run(system))),
        "was not started again");
  }

  @Test
  void singleElementMayFail() {
    check(it -> Source.single("once").map(this::poison).run(it)).run(1);
    assertThat(poisoned).hasSize(3);
  }

  @Test
  void streamThatTheApplicationStartsAgainPasses() {
    check(it -> runAgainAfterAFailure(ticks(), it)).run(1);
    assertThat(poisoned).hasSize(3);
  }

  private void runAgainAfterAFailure(Source<String, Cancellable> source, ActorSystem<?> system) {
    source
        .async()
        .map(it -> poisoned.size() < 3 ? poison(it) : it)
        .run(system)
        .whenComplete(
            (done, failure) -> runAgainAfterAFailure(ticks().initialDelay(ofSeconds(1)), system));
  }

  @Test
  void streamOfOneRequestMayFailBeforeTheLastMinute() {
    check(
            system ->
                List.of("good", "bad")
                    .forEach(
                        request ->
                            Source.repeat(request)
                                .map(it -> it.equals("bad") ? poison(it) : it)
                                .runWith(Sink.head(), system)))
        .run(1);
    assertThat(poisoned).hasSize(3);
  }
}
