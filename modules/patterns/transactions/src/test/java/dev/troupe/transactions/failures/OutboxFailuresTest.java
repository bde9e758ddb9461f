package dev.troupe.transactions.failures;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.failures.Application.Sale;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.OutboxBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An outbox of the extension with poison messages, unreadable events and deploys. */
@Tag("sweep")
class OutboxFailuresTest {

  private final List<String> sent = new ArrayList<>();
  private Application<Outbox> app;
  private boolean isFixed;

  @AfterEach
  void close() {
    app.close();
  }

  private static OutboxBuilder<Sale> outbox(ActorSystem<?> system) {
    return Transactions.get(system).outbox("sales", Sale.class);
  }

  private CompletionStage<?> mail(Message message, Sale sale) {
    if (sale.item().equals("bad") && !isFixed) {
      throw new RejectedException("400 Bad Request");
    }
    if (sale.item().equals("full") && !isFixed) {
      throw RejectedException.byTroupe("the queue is full");
    }
    return completedStage(sent.add(sale.item()));
  }

  private static CompletionStage<Done> after(ActorSystem<?> system, Duration time) {
    var done = new CompletableFuture<Done>();
    system
        .scheduler()
        .scheduleOnce(time, () -> done.complete(Done.done()), system.executionContext());
    return done;
  }

  private List<DeadLetters.Entry> dead() {
    return app.ask(it -> it.deadLetterQueue().list(10));
  }

  @Test
  void onlyTheApplicationsRejectionIsFinalAndDeadLettersExpire() {
    app =
        new Application<>(
            1, it -> outbox(it).deadLetterRetention(ofMinutes(1)).forEach(this::mail));
    app.sell("ada", "bad", "tea");
    app.sell("bob", "full");
    assertThat(dead())
        .containsExactly(new DeadLetters.Entry("ada", "{\"item\":\"bad\"}", "400 Bad Request", 1));
    assertThat(app.metric("troupe.dead.letters")).isOne();
    app.sim.runFor(ofSeconds(50));
    assertThat(sent).isEmpty();
    app.sim.runFor(ofSeconds(20));
    assertThat(sent).containsExactly("tea");
    assertThat(app.metric("troupe.dead.letters")).isZero();
    assertThat(app.metric("troupe.outbox.lag.seconds")).isGreaterThan(50);
  }

  @Tag("slow")
  @Test
  void anyNumberOfMessagesCanWaitBehindADeadLetter() {
    app = new Application<>(1, it -> outbox(it).forEach(this::mail));
    var items = IntStream.range(0, 11_000).mapToObj(Integer::toString).toList();
    app.sell("wholesaler", "bad");
    app.sell("wholesaler", items.toArray(String[]::new));
    app.sell("ada", "tea");
    assertThat(sent).containsExactly("tea");
    sent.clear();
    app.ask(it -> it.deadLetterQueue().drop("wholesaler"));
    app.sim.runFor(ofSeconds(30));
    assertThat(sent).isEqualTo(items);
  }

  @Tag("slow")
  @Test
  void failingMapBecomesADeadLetterWithinTheClusterJournalsWriteLimit() {
    app =
        new Application<>(
            3,
            it ->
                outbox(it)
                    .retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(3))
                    .map(
                        Sale.class, sale -> isFixed ? sale : new Sale(sale.item().split(" to ")[1]))
                    .forEach(this::mail));
    for (int i = 0; i < 9; i++) {
      app.sell("wholesaler", Collections.nCopies(100, "tea"));
    }
    app.sim.runFor(ofSeconds(10));
    assertThat(dead()).singleElement().extracting(DeadLetters.Entry::attempts).isEqualTo(3);
    isFixed = true;
    app.ask(it -> it.deadLetterQueue().retryAll());
    app.sim.runFor(ofSeconds(5));
    assertThat(sent).hasSize(900);
  }

  @Test
  void unreadableEventWaitsForAnotherBuildOrIsDropped() {
    Function<ActorSystem<?>, Outbox> build =
        it -> outbox(it).retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(1)).forEach(this::mail);
    app = new Application<>(1, build);
    Application.isOldBuild = true;
    app.sell("ada", "new", "tea");
    app.sell("bob", "jam", "new", "egg");
    app.sim.runFor(ofMinutes(3));
    assertThat(sent).containsExactly("jam");
    assertThat(dead()).isEmpty();
    assertThat(app.ask(Outbox::status).problem().orElseThrow()).contains("ada", "unknown item");
    app.ask(it -> it.deadLetterQueue().drop("bob"));
    Application.isOldBuild = false;
    app.deploy(build);
    assertThat(sent).containsExactly("jam", "egg", "new", "tea");
  }

  @Test
  void eventIsSentWithoutARestartOnceItsSerializerRecovers() {
    app = new Application<>(1, it -> outbox(it).forEach(this::mail));
    Application.isOldBuild = true;
    app.sell("ada", "new", "tea");
    Application.isOldBuild = false;
    app.sim.runFor(ofMinutes(2));
    assertThat(sent).containsExactly("new", "tea");
  }

  @Test
  void unreadablePayloadCostsNoAttempt() {
    app =
        new Application<>(
            1,
            it ->
                outbox(it).retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(1)).forEach(this::mail));
    app.sell("ada", "bad", "new");
    Application.isOldBuild = true;
    app.ask(it -> it.deadLetterQueue().drop("ada"));
    app.sim.runFor(ofMinutes(3));
    assertThat(sent).isEmpty();
    Application.isOldBuild = false;
    app.sim.runFor(ofMinutes(2));
    assertThat(sent).containsExactly("new");
  }

  @Tag("slow")
  @Test
  void rollingRestartSendsNothingTwice() {
    Function<ActorSystem<?>, Outbox> build =
        it ->
            outbox(it)
                .forEach(
                    (message, sale) ->
                        mail(message, sale).thenCompose(done -> after(it, ofSeconds(3))));
    app = new Application<>(3, build);
    var items = IntStream.range(0, 20).mapToObj(Integer::toString).toArray(String[]::new);
    app.sell("ada", items);
    app.deploy(build);
    app.sim.eventually(ofMinutes(1), "the last item", () -> sent.contains("19"));
    assertThat(sent).containsExactly(items);
  }

  @Test
  void failureDuringAShutdownCostsNoAttempt() {
    app =
        new Application<>(
            1,
            it ->
                outbox(it)
                    .retryPolicy(RetryPolicy.DEFAULT.withMaxAttempts(1))
                    .forEach(
                        (message, sale) ->
                            after(it, ofSeconds(3)).thenCompose(done -> mail(message, sale))));
    app.sell("ada", "full");
    app.deploy(it -> outbox(it).forEach((message, sale) -> completedStage(sent.add(sale.item()))));
    assertThat(sent).containsExactly("full");
  }

  @Tag("slow")
  @Test
  void poisonMessagesAtMostDoubleTheMedianLatency() {
    Duration clean = medianLatency(false);
    app.close();
    Duration poisoned = medianLatency(true);
    System.out.println("outbox: " + clean + " without poison, " + poisoned + " with it");
    assertThat(app.metric("troupe.failed.attempts")).isGreaterThan(1_000);
    assertThat(poisoned).isLessThanOrEqualTo(clean.multipliedBy(2));
  }

  private Duration medianLatency(boolean hasPoison) {
    var completed = new TreeMap<String, Duration>();
    app =
        new Application<>(
            1,
            it ->
                outbox(it)
                    .forEach(
                        (message, sale) ->
                            switch (sale.item().startsWith("bad-")
                                ? Integer.parseInt(sale.item().substring(4)) % 4
                                : -1) {
                              case 0 -> new CompletableFuture<>();
                              case 1 -> throw new StackOverflowError();
                              case 2 ->
                                  after(it, ofMillis(10))
                                      .thenCompose(done -> failedStage(new IOException("500")));
                              case 3 -> throw new RejectedException("400");
                              default ->
                                  after(it, ofMillis(10))
                                      .thenRun(() -> completed.put(sale.item(), app.sim.time()));
                            }));
    return app.medianLatency(hasPoison, completed);
  }
}
