package dev.troupe.spring;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.reports.Reports;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.runner.Runner;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Starts, pauses and closes real contexts. */
@Tag("cluster")
@Timeout(120)
class LifecycleTest {
  /** It differs between JVMs, because mutants run these tests at the same time. */
  private static final String HOST = "127.98." + (10 + ProcessHandle.current().pid() % 241) + ".1";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path folder;

  /** Stands for a connection pool. */
  record Pool(CompletableFuture<Boolean> closed) implements AutoCloseable {
    @Override
    public void close() {
      closed.complete(true);
    }
  }

  @ImportAutoConfiguration({TroupeAutoConfiguration.class, TaskExecutionAutoConfiguration.class})
  static class Application {
    @Bean
    ThreadPoolTaskScheduler scheduler() {
      return new ThreadPoolTaskScheduler();
    }

    /** Spring would destroy it first, since it is created last. */
    @Bean
    @Lazy
    Pool pool() {
      return new Pool(new CompletableFuture<>());
    }
  }

  private ConfigurableApplicationContext start(String... properties) {
    return new SpringApplicationBuilder(Application.class, Reports.class)
        .properties(
            "logging.level.root=warn",
            "spring.main.banner-mode=off",
            "spring.task.execution.mode=force",
            "troupe.node-name=" + HOST,
            "troupe.voters=" + HOST,
            "troupe.data-directory=" + folder + "/${troupe.node-name}")
        .properties(properties)
        .run();
  }

  private static ActorSystem<?> system(ConfigurableApplicationContext context) {
    return context.getBean(ActorSystem.class);
  }

  private static JobQueue<String> queue(ConfigurableApplicationContext context, String name) {
    return context.getBean(CoordinationService.class).jobQueue(name, String.class);
  }

  private static Sagas<String> sagas(
      ConfigurableApplicationContext context, Callable<String> step) {
    var flow = new SagaFlow<>("report", 1, String.class);
    flow.step("render", String.class, it -> step.call()).asPivot();
    return context.getBean(Transactions.class).sagas(flow);
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), SECONDS);
  }

  /** The test's timeout ends the wait. */
  private static void until(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      MILLISECONDS.sleep(20);
    }
  }

  private static void awaitReadiness(ConfigurableApplicationContext context) throws Exception {
    until(() -> await(context.getBean(JournalAdmin.class).readiness()).healthy());
  }

  @Test
  void tasksThatSpringAwaitsStillEnqueueAndRunSagas() throws Exception {
    try (var context = start()) {
      awaitReadiness(context);
      var executor = context.getBean(ThreadPoolTaskExecutor.class);
      var scheduler = context.getBean(ThreadPoolTaskScheduler.class);
      var mails = queue(context, "mails");
      var sagas = sagas(context, () -> "done");
      var started = List.of(new CompletableFuture<Boolean>(), new CompletableFuture<Boolean>());
      var job =
          executor.submit(
              () -> {
                started.getFirst().complete(true);
                until(() -> !executor.isRunning());
                return await(mails.enqueue("mail"));
              });
      var saga =
          scheduler.submit(
              () -> {
                started.getLast().complete(true);
                until(() -> !executor.isRunning());
                return await(sagas.run("late", "data", TIMEOUT)).status();
              });
      started.forEach(CompletableFuture::join);

      context.close();

      assertThat(job).succeedsWithin(Duration.ZERO);
      assertThat(saga).succeedsWithin(Duration.ZERO).isEqualTo(SagaStatus.COMPLETED);
    }
  }

  @Test
  void closeDrainsStepsThenAwaitsExecutorsThenTerminatesThenClosesPools() throws Exception {
    try (var context =
        start(
            "spring.task.execution.shutdown.await-termination=true",
            "spring.task.execution.shutdown.await-termination-period=30s")) {
      awaitReadiness(context);
      var system = system(context).classicSystem();
      var executor = context.getBean(ThreadPoolTaskExecutor.class);
      var hadTerminated =
          context
              .getBean(Pool.class)
              .closed()
              .thenApply(it -> system.whenTerminated().isCompleted());
      var mails = queue(context, "mails");
      var started = new CompletableFuture<Boolean>();
      var drained = new CompletableFuture<String>();
      var sagas =
          sagas(
              context,
              () -> {
                started.complete(true);
                until(() -> CoordinatedShutdown.get(system).getShutdownReason().isPresent());
                return await(drained.completeAsync(() -> "done", executor));
              });
      await(sagas.start("open", "data"));
      await(started);
      var task =
          executor.submit(
              () -> {
                until(executor.getThreadPoolExecutor()::isShutdown);
                await(mails.enqueue("mail"));
                return await(sagas.start("late", "data"));
              });

      context.close();

      assertThat(drained).isCompleted();
      assertThat(task).succeedsWithin(Duration.ZERO);
      assertThat(hadTerminated).isCompletedWithValue(true);
    }
  }

  @Test
  void stoppedOrPausedContextHoldsItsWorkUntilItStartsAgain() throws Exception {
    try (var context = start()) {
      awaitReadiness(context);
      var system = system(context);
      var handled = context.getBean(Reports.Handled.class).payloads;
      var sagas = sagas(context, () -> "" + handled.add("step"));
      for (String key : List.of("stop", "pause")) {
        Runnable stop = key.equals("stop") ? context::stop : context::pause;
        Runnable start = key.equals("stop") ? context::start : context::restart;
        stop.run();
        await(queue(context, "method").enqueue("job"));
        await(sagas.start(key, "data"));

        assertThat(handled.poll(1, SECONDS)).isNull();
        assertThat(await(JournalAdmin.get(system).readiness()).reason()).contains("stopped");

        start.run();
        assertThat(List.of(handled.take(), handled.take())).containsOnly("job", "step");
      }

      context.pause();
      await(sagas.start("held", "data"));
      until(() -> !Runner.unfinishedWork(system).isEmpty());
      assertThat(CompletableFuture.runAsync(context::close)).succeedsWithin(TIMEOUT);
      assertThat(system.getWhenTerminated()).succeedsWithin(TIMEOUT);
      assertThat(handled).isEmpty();
    }
  }

  @Test
  void memberOfAClusterIsNotPausedAndLeavesWhenItIsStopped() throws Exception {
    try (var voter = start();
        var other = start("troupe.node-name=127.98.1.2")) {
      awaitReadiness(voter);
      awaitReadiness(other);

      other.pause();
      awaitReadiness(other);
      other.stop();

      assertThat(system(other).getWhenTerminated()).succeedsWithin(TIMEOUT);
      assertThatThrownBy(other::start).rootCause().hasMessageContaining("cannot start again");
    }
  }

  @Test
  void lazyInitializationSparesOnlyTheBeansThatUseTroupe() throws Exception {
    try (var context = start("spring.main.lazy-initialization=true")) {
      awaitReadiness(context);
      var handled = context.getBean(Reports.Handled.class).payloads;

      for (String name : List.of("method", "constructor", "field", "setter", "wrapper")) {
        await(queue(context, name).enqueue(name));
        assertThat(handled.poll(15, SECONDS)).isEqualTo(name);
      }
      assertThat(context.getBeanFactory().getSingletonNames())
          .doesNotContain("unrelated", "explicitlyLazy", "troupeReplication");
    }
  }
}
