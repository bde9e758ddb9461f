package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.assertFails;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("sweep")
class JobQueueTest {
  private final List<String> seen = new ArrayList<>();
  private final List<Ownership> claims = new ArrayList<>();
  private Simulation sim;

  private void start(int nodes, String settings) {
    sim = Nodes.of(1, nodes).config(settings).start();
  }

  @AfterEach
  void stop() {
    sim.close();
  }

  private Object await(String node, Function<JobQueue<String>, CompletionStage<?>> call) {
    return Nodes.await(sim, node, it -> call.apply(it.jobQueue("q", String.class)));
  }

  private void on(String node, Function<JobQueue<String>, ?> call) {
    assertThat(await(node, it -> completedStage(call.apply(it)))).isNotInstanceOf(Throwable.class);
  }

  private String enqueue(String payload) {
    return Long.toString((Long) await("n1", it -> it.enqueue(payload)));
  }

  private List<String> jobs() {
    var page = (Job.Page) Nodes.await(sim, "n1", it -> it.ask(new Job.Browse("q", false, 0, 100)));
    return page.jobs().stream()
        .map(it -> it.payload() + " " + it.state() + " " + it.attempt())
        .toList();
  }

  private CompletionStage<?> work(JobQueue.Attempt<String> job, Ownership claim) {
    seen.add(job.payload() + " " + job.number());
    claims.add(claim);
    return switch (job.payload()) {
      case "hang" -> new CompletableFuture<>();
      case "refuse" -> throw new RejectedException("no such customer");
      default -> completedStage(null);
    };
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void backlogOutlastsAnOutageWhoseCauseIsLogged(int featureLevel) {
    start(3, "troupe.replicated-log.max-feature-level = " + featureLevel);
    IntStream.range(0, 10).forEach(i -> enqueue("mail" + i));
    var down = new IllegalStateException("not sent", new IOException("connection refused"));
    on(
        "n2",
        it ->
            it.process(
                (job, claim) ->
                    sim.time().toSeconds() < 20 ? failedStage(down) : work(job, claim)));

    sim.eventually(ofMinutes(1), "all are sent", () -> seen.size() == 10);

    assertThat(seen).allMatch(it -> it.matches(".* [5-7]"));
    assertThat(sim.log()).filteredOn(it -> it.contains("connection refused")).hasSize(5);
  }

  @Test
  void refusedJobsAreListedMeasuredRetriedDroppedAndExpired() {
    start(3, "troupe.coordination.jobs.dead-letter-retention = 15s");
    var ids = List.of(enqueue("refuse"), enqueue("refuse"), enqueue("refuse"));
    assertThat(await("n1", it -> it.deadLetterQueue().drop(ids.get(0))))
        .as("a live job")
        .isEqualTo(false);
    on("n2", it -> it.process(this::work));
    sim.runFor(ofSeconds(11));

    String reason = new RejectedException("no such customer").toString();
    assertThat(await("n1", it -> it.deadLetterQueue().list(1)))
        .isEqualTo(List.of(new DeadLetters.Entry(ids.get(0), "refuse", reason, 1)));
    assertThat(
            Stream.of("n1", "n2", "n3")
                .map(
                    node ->
                        Nodes.await(
                            sim,
                            node,
                            it ->
                                completedStage(
                                    Monitoring.get(it.protocol().system()).meters().all().stream()
                                        .filter(
                                            one -> one.metric.name().equals("troupe.dead.letters"))
                                        .map(one -> one.tagValues + " " + one.value())
                                        .toList()))))
        .containsExactlyInAnyOrder(List.of("[job, q] 3.0"), List.of(), List.of());
    assertThat(
            Nodes.await(
                sim,
                "n1",
                it -> it.jobQueue("other", String.class).deadLetterQueue().drop(ids.get(0))))
        .isEqualTo(false);
    assertThat(await("n1", it -> it.deadLetterQueue().retry("no id"))).isEqualTo(false);
    assertThat(await("n1", it -> it.deadLetterQueue().drop(ids.get(0)))).isEqualTo(true);
    assertThat(await("n1", it -> it.deadLetterQueue().retry(ids.get(1)))).isEqualTo(true);
    sim.runFor(ofSeconds(5));
    assertThat(seen).hasSize(4);
    assertThat(jobs()).containsExactly("refuse dead 1");
    assertThat(sim.log())
        .anyMatch(it -> it.contains("Dead letter " + ids.get(2) + " of queue 'q' was deleted"));
  }

  @Test
  void deadLettersAreListedAndRedrivenAcrossPages() {
    start(3, "");
    IntStream.range(0, 7).forEach(i -> enqueue("x".repeat(40_000)));
    on("n2", it -> it.process(job -> failedStage(new RejectedException("" + seen.add("")))));
    sim.runFor(ofSeconds(1));

    assertThat((List<?>) await("n1", it -> it.deadLetterQueue().list(100))).hasSize(7);
    assertThat(await("n1", it -> it.deadLetterQueue().retryAll())).isEqualTo(7);
    sim.runFor(ofSeconds(1));
    assertThat(seen).hasSize(14);
  }

  @Test
  void fullQueueDoesNotPassForARefusalOfTheJobThatEnqueues() {
    start(3, "troupe.coordination.max-bytes = 5000");
    enqueue("parent");
    on(
        "n2",
        it ->
            it.withRetry(RetryPolicy.DEFAULT.withDelays(ofMinutes(1), ofMinutes(1)))
                .process(job -> it.enqueue("x".repeat(5_000))));
    sim.runFor(ofSeconds(3));

    assertThat(jobs()).containsExactly("parent delayed 1");
  }

  @Test
  void hangingJobLosesItsClaimAndIsRetriedOnceItIsAbandoned() {
    start(3, "troupe.calls.abandon-after = 40s");
    enqueue("hang");
    on("n2", it -> it.withTimeout(ofSeconds(3)).process(this::work));
    enqueue("good");
    sim.runFor(ofSeconds(30));
    assertThat(seen).containsExactly("hang 1", "good 1");
    sim.eventually(ofSeconds(20), "it is retried", () -> seen.contains("hang 2"));
    assertThat(claims.get(0).lost()).isCompleted();
    assertThat(claims).extracting(Ownership::isValid).containsExactly(false, false, true);
  }

  @Test
  void claimsUpToTheConcurrencyLastUntilTheQuorumIsLost() {
    start(3, "");
    IntStream.range(0, 4).forEach(i -> enqueue("hang"));
    on("n2", it -> it.withConcurrency(3).process(this::work));
    sim.runFor(ofSeconds(35));
    assertThat(claims).hasSize(3).allMatch(Ownership::isValid);

    List.of("n1", "n3").forEach(it -> sim.node(it).crash());
    sim.runFor(ofSeconds(4));
    assertThat(claims)
        .noneMatch(Ownership::isValid)
        .allSatisfy(it -> assertThat(it.lost()).isCompleted());
  }

  @Test
  void unreadableJobWaitsVisiblyForAWorkerThatCanReadIt() {
    start(4, "");
    await("n1", it -> it.withMaxAttempts(1).enqueue("new"));
    enqueue("7");
    Nodes.await(
        sim,
        "n2",
        it ->
            completedStage(
                it.jobQueue("q", Integer.class).process(job -> completedStage(seen.add("old")))));
    sim.runFor(ofSeconds(12));
    assertThat(jobs()).containsExactly("new ready 0");
    assertThat(sim.log()).filteredOn(it -> it.contains("An attempt of job 'q' failed")).hasSize(3);

    on("n4", it -> it.process(this::work));
    sim.runFor(ofSeconds(1));
    assertThat(seen).containsExactly("old", "new 1");
  }

  @Test
  void jobThatOutlastsTheDrainKeepsItsOnlyAttempt() {
    start(4, "");
    await("n1", it -> it.withMaxAttempts(1).enqueue("hang"));
    on("n4", it -> it.process(this::work));
    sim.eventually(ofSeconds(2), "it runs", () -> !seen.isEmpty());
    var lost = claims.getFirst().lost();

    sim.node("n4").stop();
    sim.eventually(ofSeconds(6), "the node exits", () -> !sim.node("n4").isUp());

    assertThat(jobs()).containsExactly("hang ready 0");
    assertThat(lost).isCompleted();
  }

  record Parcel(Set<String> items) {}

  record LaterParcel(Set<String> items, Optional<String> note) {}

  @Test
  void retryIsRecognizedInAnotherOrderAndWithANewOptionalField() {
    start(3, "");
    var items = new LinkedHashSet<>(List.of("anvil", "rope"));
    var retry = new LaterParcel(items.reversed(), Optional.empty());
    Object first =
        Nodes.await(
            sim, "n1", it -> it.jobQueue("post", Parcel.class).enqueue("key", new Parcel(items)));

    assertThat(
            Nodes.await(
                sim, "n2", it -> it.jobQueue("post", LaterParcel.class).enqueue("key", retry)))
        .isEqualTo(first);
    assertFails(
        Nodes.await(
            sim,
            "n2",
            it -> it.jobQueue("post", LaterParcel.class).withPriority(9).enqueue("key", retry)),
        RejectedException.class,
        "different job");
  }

  @Test
  void retryIsRecognizedAfterADeployHasFilledANewFieldOrRaisedTheAttempts() {
    start(3, "");
    var parcel = new Parcel(Set.of("anvil"));
    var later = new LaterParcel(parcel.items(), Optional.of("fragile"));
    Object first =
        Nodes.await(sim, "n1", it -> it.jobQueue("post", Parcel.class).enqueue("key", parcel));

    assertThat(
            Nodes.await(
                sim, "n2", it -> it.jobQueue("post", LaterParcel.class).enqueue("key", later)))
        .isEqualTo(first);
    assertThat(
            Nodes.await(
                sim,
                "n2",
                it ->
                    it.jobQueue("post", Parcel.class)
                        .withMaxAttempts(3_000)
                        .enqueue("key", parcel)))
        .isEqualTo(first);
    assertFails(
        Nodes.await(
            sim,
            "n2",
            it -> it.jobQueue("post", Parcel.class).enqueue("key", new Parcel(Set.of("rope")))),
        RejectedException.class,
        "different job");
  }

  @Test
  void retryIsRecognizedAfterADeployHasBegunToFillAField() {
    start(3, "");
    var unfilled = new LaterParcel(Set.of("anvil"), Optional.empty());
    var filled = new LaterParcel(Set.of("anvil"), Optional.of("fragile"));
    Object first =
        Nodes.await(sim, "n1", it -> it.jobQueue("post", LaterParcel.class).enqueue("k", unfilled));

    assertThat(
            Nodes.await(
                sim, "n2", it -> it.jobQueue("post", LaterParcel.class).enqueue("k", filled)))
        .isEqualTo(first);
  }

  @Test
  void retryWithAnIdempotencyKeyAddsNoSecondJob() {
    start(3, "");
    on("n2", it -> it.process(this::work));
    Object first = await("n1", it -> it.enqueue("key", "mail"));
    sim.node("n1").crash();
    sim.runFor(ofSeconds(3));

    assertThat(await("n3", it -> it.enqueue("key", "mail"))).isEqualTo(first);
    assertFails(
        await("n3", it -> it.enqueue("key", "bill")), RejectedException.class, "different job");
    assertThat(
            Nodes.await(sim, "n3", it -> it.jobQueue("other", String.class).enqueue("key", "bill")))
        .isInstanceOf(Long.class);
    assertThat(seen).containsExactly("mail 1");
  }

  @Test
  void jobThatNoWorkerCanReadDoesNotStarveUnreadableJobsOfLowerPriority() {
    start(3, "");
    await("n1", it -> it.withPriority(9).enqueue("garbage"));
    enqueue("7000000000");
    var old =
        (Cancellable)
            Nodes.await(
                sim,
                "n2",
                it ->
                    completedStage(
                        it.jobQueue("q", Integer.class).process(job -> completedStage(null))));
    sim.runFor(ofSeconds(2));
    on("n2", it -> old.cancel());
    Nodes.await(
        sim,
        "n3",
        it ->
            completedStage(
                it.jobQueue("q", Long.class).process(job -> completedStage(seen.add("new")))));
    sim.eventually(ofSeconds(20), "the new worker runs it", () -> !seen.isEmpty());
  }

  @Test
  void fiveAttemptsOutlastAnOutageOfTenSeconds() {
    start(3, "");
    IntStream.range(0, 50).forEach(i -> await("n1", it -> it.withMaxAttempts(5).enqueue("mail")));
    var end = sim.time().plusSeconds(10);
    on(
        "n2",
        it ->
            it.process(
                (job, claim) ->
                    sim.time().compareTo(end) < 0
                        ? failedStage(new IOException("down"))
                        : work(job, claim)));

    assertThat(sim.runUntil(ofMinutes(1), () -> seen.size() == 50)).isTrue();
  }
}
