package dev.troupe.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the dependencies between modules, and on libraries. */
class ArchitectureTest {

  /** The Spring Boot starter is on the class path only for its API, without Spring Boot. */
  static final JavaClasses TROUPE =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .withImportOption(location -> !location.contains("spring-boot-starter"))
          .importPackages("dev.troupe");

  /** The modules that each module may depend on. */
  private static final Map<String, List<String>> ARROWS = new LinkedHashMap<>();

  static {
    ARROWS.put("log", List.of());
    ARROWS.put("time", List.of());
    ARROWS.put("text", List.of());
    ARROWS.put("pekko-internals", List.of());
    ARROWS.put("checkers", List.of("text"));
    ARROWS.put("core", List.of("pekko-internals", "log", "text", "time"));
    ARROWS.put("journal", List.of("pekko-internals", "log", "core"));
    ARROWS.put("simulation", List.of("core", "text", "journal", "log", "time"));
    ARROWS.put("resilience", List.of("core", "text", "log", "time"));
    ARROWS.put("membership", List.of("pekko-internals", "core", "text", "time"));
    ARROWS.put("consensus", List.of("pekko-internals", "journal", "core", "text", "log", "time"));
    ARROWS.put("coordination", List.of("consensus", "core", "text", "log", "time"));
    ARROWS.put(
        "cluster-journal", List.of("pekko-internals", "consensus", "journal", "core", "log"));
    ARROWS.put(
        "transactions",
        List.of(
            "pekko-internals",
            "consensus",
            "resilience",
            "journal",
            "core",
            "text",
            "log",
            "time"));
    ARROWS.put("replication", List.of("membership", "resilience", "core", "text", "log", "time"));
    ARROWS.put(
        "management",
        List.of(
            "cluster-journal",
            "coordination",
            "consensus",
            "membership",
            "transactions",
            "replication",
            "resilience",
            "core",
            "text",
            "time"));
    ARROWS.put("starter", List.of("transactions", "core"));
    ARROWS.put("testkit", List.of("starter", "transactions", "core"));
    ARROWS.put(
        "node",
        List.of(
            "management",
            "coordination",
            "consensus",
            "membership",
            "transactions",
            "resilience",
            "replication",
            "journal",
            "core",
            "text",
            "log",
            "time"));
    ARROWS.put(
        "demo-apps",
        List.of(
            "management",
            "node",
            "coordination",
            "consensus",
            "transactions",
            "resilience",
            "replication",
            "journal",
            "core",
            "text",
            "time"));
    ARROWS.put(
        "harness", List.of("management", "node", "simulation", "checkers", "core", "text", "log"));
    ARROWS.put(
        "reports",
        List.of("management", "harness", "simulation", "node", "checkers", "core", "text"));
    ARROWS.put(
        "launcher",
        List.of(
            "pekko-internals",
            "management",
            "reports",
            "harness",
            "node",
            "simulation",
            "checkers",
            "membership",
            "resilience",
            "journal",
            "core",
            "text"));
    ARROWS.put("mutants", List.of("launcher", "harness", "text"));
    ARROWS.put(
        "scenarios",
        List.of(
            "pekko-internals",
            "management",
            "reports",
            "demo-apps",
            "launcher",
            "harness",
            "node",
            "simulation",
            "checkers",
            "coordination",
            "consensus",
            "membership",
            "transactions",
            "resilience",
            "replication",
            "journal",
            "core",
            "text",
            "time"));
    ARROWS.put(
        "cli",
        List.of(
            "management",
            "mutants",
            "reports",
            "scenarios",
            "launcher",
            "harness",
            "node",
            "membership",
            "checkers",
            "cluster-journal",
            "journal",
            "log",
            "core",
            "text"));
  }

  /** Matches the folder or jar of a module. */
  private static final Pattern MODULE =
      Pattern.compile("/([a-z-]+)/target/classes/|/troupe-([a-z-]+)-\\d[^/]*\\.jar");

  /** Returns the module of a class. Its package may mislead: stored classes keep their names. */
  private static String moduleOf(JavaClass type) {
    return MODULE
        .matcher(type.getSource().orElseThrow().getUri().toString())
        .results()
        .map(found -> found.group(found.group(1) == null ? 2 : 1))
        .toList()
        .getLast();
  }

  @Test
  void modulesUseOnlyTheModulesThatTheyMay() {
    var violations = new TreeSet<String>();
    for (JavaClass type : TROUPE) {
      String module = moduleOf(type);
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        if (TROUPE.contain(target.getName())) {
          String used = moduleOf(target);
          if (!used.equals(module) && !ARROWS.get(module).contains(used)) {
            violations.add("%s -> %s: %s".formatted(module, used, type.getName()));
          }
        }
      }
    }
    assertThat(violations).isEmpty();
  }

  /** Reads the POMs, so that it covers tests, and modules that are not on this class path. */
  @Test
  void directoriesDependOnlyOnLowerLayers() throws IOException {
    var layers = List.of("foundation", "testing", "patterns", "runtime", "demos", "cli", "quality");
    var artifact =
        Pattern.compile(
            "<dependency>\\s*<groupId>[^<]*</groupId>\\s*<artifactId>troupe-([a-z-]+)<");
    var available = new TreeSet<String>();
    var used = new TreeSet<String>();
    for (String layer : layers) {
      try (var poms =
          Files.find(Path.of("..", layer), 2, (file, any) -> file.endsWith("pom.xml"))) {
        for (Path pom : poms.toList()) {
          available.add(pom.getParent().getFileName().toString());
          artifact
              .matcher(Files.readString(pom))
              .results()
              .forEach(found -> used.add(found.group(1)));
        }
      }
      assertThat(used).as("the dependencies of " + layer).isNotEmpty().isSubsetOf(available);
    }
    assertThat(available).containsAll(ARROWS.keySet());
  }

  @Test
  void everyModuleDeclaresItsDependencies() {
    assertThat(TROUPE.stream().map(ArchitectureTest::moduleOf).distinct())
        .containsExactlyInAnyOrderElementsOf(ARROWS.keySet());
  }

  @Test
  void packagesHaveNoCycles() {
    // The root package of a module may be a facade over subpackages that use its types.
    slices()
        .matching("dev.troupe.(**)")
        .should()
        .beFreeOfCycles()
        // So is Replicator: it and the types that Raft uses were released in one package.
        .ignoreDependency(
            nameMatching(".*\\.replicatedlog\\.Replicator(\\$.*)?"),
            DescribedPredicate.alwaysTrue())
        .ignoreDependency(resideInAnyPackage("dev.troupe.*"), DescribedPredicate.alwaysTrue())
        .check(TROUPE);
  }

  /** State and storage classes are testable alone only if they do not refer back to their users. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "consensus.replicatedlog.storage.LogStore",
        "resilience.breaker.BreakerState",
        "transactions.outbox.OutboxState"
      })
  void classIsPartOfNoCycle(String name) {
    assertThat(isInCycle(TROUPE.get("dev.troupe." + name))).isFalse();
  }

  /** Follows the dependencies between top-level classes, each with its nested classes. */
  private static boolean isInCycle(JavaClass start) {
    var parts = TROUPE.stream().collect(Collectors.groupingBy(ArchitectureTest::topLevel));
    var reached = new HashSet<JavaClass>();
    var pending = new ArrayDeque<>(List.of(start));
    while (!pending.isEmpty()) {
      JavaClass from = pending.remove();
      parts.get(from).stream()
          .flatMap(part -> part.getDirectDependenciesFromSelf().stream())
          .map(dependency -> topLevel(dependency.getTargetClass().getBaseComponentType()))
          .filter(to -> !to.equals(from) && parts.containsKey(to) && reached.add(to))
          .forEach(pending::add);
    }
    return reached.contains(start);
  }

  private static JavaClass topLevel(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::topLevel).orElse(type);
  }

  @Test
  void commandsOfTheProductionArchiveNeedNoDemoOrTestTool() {
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.cli..")
        .and()
        .haveNameNotMatching(
            ".*\\.cli\\.((run|check|detector|up|catalog|mutation|install|project)\\..*|DemoCommands|support.StartLimit)")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "dev\\.troupe\\.(demos|scenarios|harness|reports|mutants|simulation|checkers)\\..*")
        .check(TROUPE);
  }

  /** Each role implements {@code Roles.Role}, and {@code Roles} lists the standard ones. */
  @Test
  void cycleDetectionFindsAKnownCycle() {
    assertThat(isInCycle(TROUPE.get("dev.troupe.node.Roles"))).isTrue();
  }

  @Test
  void toolsShareTheirJsonMapperAndHttpClientSetup() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.troupe.harness..",
            "dev.troupe.reports..",
            "dev.troupe.scenarios..",
            "dev.troupe.mutants..",
            "dev.troupe.cli..")
        .and()
        // The production archive has NodeClient, but not Tooling.
        .haveNameNotMatching(
            ".*\\.(Tooling|NodeClient|ValueConverter|LogDump)") // the last two parse other syntaxes
        .should()
        .accessTargetWhere(
            calls(ObjectMapper.class.getName(), "<init>")
                .or(calls(HttpClient.class.getName(), "newBuilder|newHttpClient")))
        .check(TROUPE);
  }

  /** An application without these libraries must never load a class that needs them. */
  @Test
  void optionalDependenciesAreUsedByOneClassEach() {
    noClasses()
        .that()
        .haveNameNotMatching(".*\\.TroupeMetrics")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.micrometer\\..*|.*\\.TroupeMetrics")
        .check(TROUPE);
    noClasses()
        .that()
        .haveNameNotMatching(".*\\.TroupeTracing(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.opentelemetry\\..*|.*\\.TroupeTracing")
        .check(TROUPE);
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.journal..")
        .and()
        .haveNameNotMatching(".*\\.JournalMetrics\\$Monitored")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.troupe.core..")
        .check(TROUPE);
  }

  /** Scala's {@code private[pekko]} is public in bytecode, so the internal API is listed here. */
  @Test
  void onlyOnePackageUsesPekkosInternals() {
    var types =
        nameMatching(
            "org\\.apache\\.pekko\\.(.*\\.internal\\..*|.*\\.(JournalProtocol|SnapshotProtocol"
                + "|IdentityEventAdapters|InternalActorRef|\\w*ActorRefProvider|\\w*Cell|ClusterReadView"
                + "|Reachability|TcpConnection|Artery\\w*|ThisActorSystemQuarantinedEvent)(\\$.*)?)");
    var lookups = calls("org.apache.pekko.persistence.Persistence", "\\w+For");
    var allowed = resideInAnyPackage("dev.troupe.pekko", "dev.troupe.simulation..");
    for (var rule :
        List.of(
            noClasses().should().dependOnClassesThat(types),
            noClasses().should().accessTargetWhere(lookups))) {
      rule.check(TROUPE.that(DescribedPredicate.not(allowed)));
      assertThat(rule.evaluate(TROUPE.that(allowed)).hasViolation()).isTrue();
    }
  }

  @Test
  void eachPersistenceSpiHasOneAdapter() {
    var spi = nameMatching("org\\.apache\\.pekko\\..*\\.(AsyncWriteJournal|SnapshotStore)");
    var rule = noClasses().should().dependOnClassesThat(spi);
    var adapters =
        nameMatching("dev\\.troupe\\.(journal\\.pekko\\.(Journal|Snapshot)Plugin|simulation\\..*)");
    rule.check(TROUPE.that(DescribedPredicate.not(adapters)));
    assertThat(rule.evaluate(TROUPE.that(adapters)).hasViolation()).isTrue();
  }

  /** That package sets the timeouts. The demos and scenarios are applications. */
  @Test
  void libraryRunsAllItsSqlThroughOnePackage() {
    var rule =
        noClasses()
            .should()
            .accessTargetWhere(
                calls("javax.sql.DataSource", "getConnection")
                    .or(calls("java.sql.DriverManager", "getConnection"))
                    .or(calls("java.sql.Connection", "createStatement", "prepare.*")));
    var helper = resideInAnyPackage("dev.troupe.core.sql");
    var library =
        DescribedPredicate.<JavaClass>describe(
            "the library", it -> !moduleOf(it).matches("demo-apps|scenarios|launcher|simulation"));
    rule.check(TROUPE.that(library.and(DescribedPredicate.not(helper))));
    assertThat(rule.evaluate(TROUPE.that(helper)).hasViolation()).isTrue();
  }

  /** Pekko's ask can receive another request's reply; see the Javadoc of {@code core.ask}. */
  @Test
  void noCodeUsesPekkosAskPattern() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("org.apache.pekko.actor.typed.javadsl.AskPattern")
        .check(TROUPE);
  }

  @Test
  void persistentActorsHandleFailedChildrenThroughTheirBaseClass() {
    noClasses()
        .that()
        .areAssignableTo("dev.troupe.core.retention.PersistentActor")
        .and()
        .doNotHaveSimpleName("PersistentActor")
        .should()
        .dependOnClassesThat()
        .haveSimpleName("ChildFailed")
        .check(TROUPE);
  }

  /** By default, the stash drops messages beyond 4,096 during a write, including timer messages. */
  @Test
  void eventSourcedActorsSetTheirStashCapacity() {
    classes()
        .that()
        .areAssignableTo("org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior")
        .and()
        .haveNameNotMatching(".*\\.(Census|HomesKeeper)") // receive only a few messages, at
        // startup
        .should(
            ArchCondition.from(
                DescribedPredicate.<JavaClass>describe(
                    "override stashCapacity",
                    c ->
                        c.isAssignableTo("dev.troupe.core.retention.PersistentActor")
                            || c.tryGetMethod("stashCapacity").isPresent())))
        .check(TROUPE);
  }

  /** {@code Findings} asks how many cases were checked, and does not pass without one. */
  @Test
  void checksOfScenariosPassOnlyThroughFindings() {
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.scenarios..")
        .should()
        .accessTargetWhere(calls("dev.troupe.checkers.CheckResult", "holds", "<init>"))
        .check(TROUPE);
  }

  static DescribedPredicate<JavaAccess<?>> calls(String owner, String... methods) {
    var names = nameMatching(String.join("|", Arrays.asList(methods)));
    return new DescribedPredicate<>(owner + " " + Arrays.toString(methods)) {
      @Override
      public boolean test(JavaAccess<?> access) { // a call, or a method reference
        var target = access.getTarget();
        return target.getOwner().getName().equals(owner) && names.test(target);
      }
    };
  }
}
