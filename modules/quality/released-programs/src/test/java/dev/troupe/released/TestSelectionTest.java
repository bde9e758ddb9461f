package dev.troupe.released;

import static dev.troupe.released.TestSelection.Decision.CANNOT_LOAD;
import static dev.troupe.released.TestSelection.Decision.NOT_OF_A_LIBRARY;
import static dev.troupe.released.TestSelection.Decision.RUNS;
import static dev.troupe.released.TestSelection.Decision.USES_INTERNALS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.released.TestSelection.Decision;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles a small release, and a later build that has lost two of its classes. */
class TestSelectionTest {

  private static final String IMPORTS =
      """
      package shop;
      import org.apiguardian.api.API;
      import org.junit.jupiter.api.*;
      import org.junit.jupiter.params.*;
      import org.junit.jupiter.params.provider.*;
      """;

  private static final Map<String, String> LIBRARY =
      Map.of(
          "Cart",
          """
          public class Cart {
            public static void add() {}
            static void packagePrivate() {}
            @API(status = API.Status.INTERNAL) public static void marked() {}
          }
          """,
          "Engine",
          """
          @API(status = API.Status.INTERNAL)
          public class Engine { public static void run() {} public interface Part {} }
          """,
          "OldEngine",
          "class OldEngine {}",
          "OldCart",
          "public class OldCart {}");

  private static final String TESTS =
      """
      class CartTest {
        @Test void publicMethod() { Cart.add(); }
        @Test void publicHalfOfAHelper() { new Helper().publicHalf(); }
        @Test void removedPublicClass() { new OldCart(); }
        @Test void markedClass() { Engine.run(); }
        @Test void markedMethod() { Cart.marked(); }
        @Test void packagePrivateMethod() { Cart.packagePrivate(); }
        @Test void lambda() { Runnable later = () -> Engine.run(); }
        @Test void methodReference() { Runnable later = Engine::run; }
        @Test void callback() { new Thread() { public void run() { Engine.run(); } }; }
        @Test void implementation() { new Engine.Part() {}; }
        @Test void classLiteral() { Object type = Engine.class; }
        @Test void internalHalfOfAHelper() { new Helper().internalHalf(); }
        @ParameterizedTest @MethodSource("engines") void arguments(Object engine) {}
        static Object[] engines() { return new Object[] {new Engine()}; }
      }
      class Helper {
        public void publicHalf() { Cart.add(); }
        public void internalHalf() { Engine.run(); }
      }
      class SetUpTest { @BeforeEach void setUp() { Engine.run(); } @Test void test() {} }
      class FieldTest { final Object engine = new Engine(); @Test void test() {} }
      class StaticFieldTest { static final Object ENGINE = new Engine(); @Test void test() {} }
      abstract class Contract { abstract void start(); @Test void test() { start(); } }
      class PublicContractTest extends Contract { void start() { Cart.add(); } }
      class InternalContractTest extends Contract { void start() { Engine.run(); } }
      class SuiteTest extends Thread { public void run() { Cart.add(); } }
      class MixedTest { @Test void test() {} OldEngine unused() { return null; } }
      """;

  private static Map<TestName, Decision> decisions;

  @BeforeAll
  static void select(@TempDir Path release, @TempDir Path current) throws IOException {
    Path library = compile(release, "core", Checkout.CLASSES, LIBRARY, release);
    compile(release, "core", Checkout.TEST_CLASSES, Map.of("CartTest", TESTS), library);
    String command = "class CommandTest { @Test void test() { Cart.add(); } }";
    compile(release, "cli", Checkout.TEST_CLASSES, Map.of("CommandTest", command), library);
    Files.writeString(
        Files.createDirectories(release.resolve("modules/bom")).resolve("pom.xml"),
        "<artifactId>troupe-core</artifactId>");
    var remaining = Map.of("Cart", LIBRARY.get("Cart"), "Engine", LIBRARY.get("Engine"));
    compile(current, "core", Checkout.CLASSES, remaining, current);

    decisions = TestSelection.of(new Checkout(release), new Checkout(current));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CartTest#publicMethod",
        "CartTest#publicHalfOfAHelper",
        "CartTest#removedPublicClass",
        "PublicContractTest#test",
        "SuiteTest"
      })
  void runsIfItReachesOnlyThePublicApiOfItsRelease(String test) {
    assertThat(decisions).containsEntry(TestName.parse("shop." + test), RUNS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CartTest#markedClass",
        "CartTest#markedMethod",
        "CartTest#packagePrivateMethod",
        "CartTest#lambda",
        "CartTest#methodReference",
        "CartTest#callback",
        "CartTest#implementation",
        "CartTest#classLiteral",
        "CartTest#internalHalfOfAHelper",
        "CartTest#arguments",
        "SetUpTest#test",
        "FieldTest#test",
        "StaticFieldTest#test",
        "InternalContractTest#test"
      })
  void isOmittedIfItReachesInternals(String test) {
    assertThat(decisions).containsEntry(TestName.parse("shop." + test), USES_INTERNALS);
  }

  @Test
  void isOmittedIfItsClassNamesARemovedInternalClass() {
    assertThat(decisions).containsEntry(TestName.parse("shop.MixedTest#test"), CANNOT_LOAD);
  }

  @Test
  void isOmittedIfItsModuleIsNotInTheBom() {
    assertThat(decisions).containsEntry(TestName.parse("shop.CommandTest#test"), NOT_OF_A_LIBRARY);
  }

  private static Path compile(
      Path checkout, String module, String output, Map<String, String> sources, Path dependency)
      throws IOException {
    Path folder = checkout.resolve("modules").resolve(module);
    Path classes = Files.createDirectories(folder.resolve(output));
    Files.writeString(folder.resolve("pom.xml"), "");
    String classPath = System.getProperty("java.class.path") + File.pathSeparator + dependency;
    var arguments = new ArrayList<>(List.of("-d", classes.toString(), "-cp", classPath));
    for (var source : sources.entrySet()) {
      Path file = folder.resolve(source.getKey() + ".java");
      arguments.add(Files.writeString(file, IMPORTS + source.getValue()).toString());
    }
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));
    assertThat(code).as("the compiler's exit code").isZero();
    return classes;
  }
}
