package dev.troupe.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** Loads contexts as Spring's JUnit extension does, which itself needs a newer JUnit. */
@Tag("slow")
@Timeout(120)
class TestContextTest {
  @TempDir private static Path ownFolder;
  @TempDir private Path project;

  private final List<TestContext> contexts = new ArrayList<>();
  private final ClassLoader originalLoader = Thread.currentThread().getContextClassLoader();

  @ImportAutoConfiguration(TroupeAutoConfiguration.class)
  static class Reminders {
    final List<String> sent = new CopyOnWriteArrayList<>();
    final Sagas<String> sagas;

    Reminders(Transactions transactions, CoordinationService coordination) {
      var mails = coordination.jobQueue("mails", String.class);
      mails.handle(it -> sent.add(it.payload()));
      var flow = new SagaFlow<>("reminder", 1, String.class);
      flow.sleep("week", Duration.ofDays(7));
      flow.run("mail", it -> mails.enqueue(it.stepId(), it.data())).asPivot();
      this.sagas = transactions.sagas(flow);
    }
  }

  @SpringBootTest(classes = Reminders.class)
  static class Plain {}

  @SpringBootTest(classes = Reminders.class)
  static class AlsoPlain {}

  @ContextConfiguration(classes = Reminders.class)
  static class OnlySpringTest {}

  @TestPropertySource(properties = "troupe.node-name=127.98.3.11")
  static class OwnName extends Plain {}

  @TestPropertySource(properties = {"troupe.node-name=127.98.3.12", "troupe.voters[0]=127.98.3.12"})
  static class OwnCluster extends Plain {}

  static class OwnFolder extends Plain {
    @DynamicPropertySource
    static void folder(DynamicPropertyRegistry properties) {
      properties.add("troupe.dataDirectory", () -> ownFolder);
    }
  }

  @TestPropertySource(properties = "pekko.actor.testkit.typed.timefactor=0.1")
  static class SameFolder extends OwnFolder {}

  @TestPropertySource("classpath:own.properties")
  static class OwnFile extends Plain {}

  static class Broken {
    @Bean
    String broken(ActorSystem<Void> system) {
      throw new IllegalStateException(
          system.settings().config().getString("troupe.data-directory"));
    }
  }

  @SpringBootTest(classes = {Reminders.class, Broken.class})
  static class FailingStart {}

  @Test
  void contextsShareNeitherSagasNorTimeAndLeaveNoFolder() {
    var all = List.of(load(Plain.class), load(OnlySpringTest.class), load(OwnName.class));
    assertThat(load(AlsoPlain.class)).isSameAs(all.getFirst());

    for (var context : all) {
      assertRemindsAfterAWeek(context);
      assertThat(Cluster.get(system(context)).state().getMembers())
          .singleElement()
          .matches(it -> it.status().equals(MemberStatus.up()));
    }

    var folders = all.stream().map(TestContextTest::folder).toList();
    assertThat(folders).doesNotHaveDuplicates().allMatch(Files::exists);
    closeContexts();
    assertThat(folders).noneMatch(Files::exists);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test/target/classes/application.properties",
        "build/resources/main/application.conf"
      })
  void mainSettingsApplyExceptForFoldersAndCluster(String file) throws IOException {
    String voters =
        file.endsWith(".conf")
            ? "troupe.voters=[\"127.98.3.13\", \"127.98.3.14\"]\ninclude \"troupe-failover.conf\""
            : "troupe.voters=127.98.3.13,127.98.3.14";
    addResource(
        file,
        voters,
        "troupe.production=true",
        "troupe.node-name=${UNDEFINED_POD_NAME}",
        "troupe.data-directory=" + project.resolve("real"),
        "troupe.cluster-journal.backup.folder=" + project.resolve("real/backups"),
        "troupe.idempotency-ttl=30d");

    var context = load(Plain.class);

    assertRemindsAfterAWeek(context);
    assertThat(settings(context).getDuration("troupe.idempotency-ttl")).hasDays(30);
    assertThat(project.resolve("real")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "target/test-classes/application.properties",
        "build/resources/test/application.conf"
      })
  void folderInTestResourcesIsKept(String file) throws IOException {
    addResource(file, "troupe.data-directory=" + project.resolve("own"));

    assertRemindsAfterAWeek(load(Plain.class));
    closeContexts();

    assertThat(project.resolve("own/cluster-journal")).isNotEmptyDirectory();
  }

  @Test
  void folderInTheFileOfATestPropertySourceIsKept() throws IOException {
    addResource("anywhere/own.properties", "troupe.data-directory=" + project.resolve("own"));

    assertThat(folder(load(OwnFile.class))).isEqualTo(project.resolve("own"));
  }

  @Test
  void ownFolderOutlastsItsContextAndItsLockDoesNotEndTheJvm() {
    assertRemindsAfterAWeek(load(OwnFolder.class));
    // The second node stops, either during or after the start of its context.
    assertThatThrownBy(() -> assertRemindsAfterAWeek(load(SameFolder.class)));
    closeContexts();

    var next = load(OwnFolder.class);

    next.getBean(TroupeTestNode.class)
        .awaitStatus(next.getBean(Reminders.class).sagas, "key", SagaStatus.COMPLETED);
  }

  @Test
  void ownClusterIsKeptAndItsDowningDoesNotEndTheJvm() {
    var context = load(OwnCluster.class);
    assertRemindsAfterAWeek(context);
    assertThat(system(context).address()).hasToString("pekko://troupe@127.98.3.12:7355");
    Path folder = folder(context);

    CoordinatedShutdown.get(system(context))
        .runAll(CoordinatedShutdown.clusterDowningReason())
        .toCompletableFuture()
        .join();
    closeContexts();

    assertThat(folder).doesNotExist();
  }

  @Test
  void failedStartLeavesNoFolder() {
    assertThatThrownBy(() -> load(FailingStart.class))
        .rootCause()
        .hasMessageContaining("troupe-test")
        .satisfies(it -> assertThat(Path.of("" + it.getMessage())).isAbsolute().doesNotExist());
  }

  @Test
  void skipNamesABlockedStepWhichLeavesNoFolder() {
    var context = load(Plain.class);
    var troupe = context.getBean(TroupeTestNode.class);
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step("charge", it -> new CountDownLatch(1).await()).asPivot();
    troupe.await(context.getBean(Transactions.class).sagas(flow).start("o1", ""));
    Path folder = folder(context);

    assertThatThrownBy(() -> troupe.skip(Duration.ofMinutes(3)))
        .hasMessageContaining("for the step 'charge' of the saga order:o1.");
    closeContexts();

    assertThat(folder).doesNotExist();
  }

  private static void assertRemindsAfterAWeek(ApplicationContext context) {
    var troupe = context.getBean(TroupeTestNode.class);
    var reminders = context.getBean(Reminders.class);
    troupe.await(reminders.sagas.start("key", "ada"));
    troupe.skip(Duration.ofDays(6));
    assertThat(reminders.sent).isEmpty();
    troupe.skip(Duration.ofDays(1));
    assertThat(reminders.sent).containsExactly("ada");
    assertThat(Duration.between(Instant.now(), troupe.now()).toDays()).isEqualTo(7);
  }

  /** Writes a file, and puts its folder on the class path. */
  private void addResource(String name, String... lines) throws IOException {
    Path file = project.resolve(name);
    URL root = Files.createDirectories(file.getParent()).toUri().toURL();
    Files.write(file, List.of(lines));
    Thread.currentThread()
        .setContextClassLoader(new URLClassLoader(new URL[] {root}, originalLoader));
  }

  private ApplicationContext load(Class<?> testClass) {
    contexts.add(new TestContextManager(testClass).getTestContext());
    return contexts.getLast().getApplicationContext();
  }

  @AfterEach
  void closeContexts() {
    contexts.forEach(it -> it.markApplicationContextDirty(null));
    Thread.currentThread().setContextClassLoader(originalLoader);
  }

  private static ActorSystem<?> system(ApplicationContext context) {
    return context.getBean(ActorSystem.class);
  }

  private static Config settings(ApplicationContext context) {
    return system(context).settings().config();
  }

  private static Path folder(ApplicationContext context) {
    return Path.of(settings(context).getString("troupe.data-directory"));
  }
}
