package dev.troupe.simulation.guard;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Rewrites calls to system time, randomness and default executors in all classes except those of
 * the JDK and of test tools.
 */
public final class Guard implements ClassFileTransformer {

  private static final List<String> UNTOUCHED =
      List.of(
          "java/",
          "javax/",
          "jdk/",
          "sun/",
          "com/sun/",
          "org/junit/",
          "org/opentest4j/",
          "org/apache/maven/",
          "org/assertj/",
          "org/objectweb/asm/",
          "org/slf4j/",
          "ch/qos/logback/",
          "net/bytebuddy/",
          "dev/troupe/simulation/kernel/",
          "dev/troupe/simulation/guard/");

  private static final List<String> LIBRARIES =
      List.of(
          "org/apache/pekko/",
          "scala/",
          "com/fasterxml/",
          "com/typesafe/",
          "org/h2/",
          "io/opentelemetry/sdk/common/SystemClock", // The SDK reads it even if it has a TestClock.
          "dev/troupe/core/live/",
          "dev/troupe/pekko/",
          "dev/troupe/journal/",
          "dev/troupe/clusterjournal/",
          "dev/troupe/membership/gossip/KeyFiles", // Keys are settings, the same in every run.
          "dev/troupe/simulation/pekko/",
          "dev/troupe/simulation/network/",
          "dev/troupe/simulation/disk/");

  private static final int MAJOR_VERSION_OFFSET = 6;

  private static boolean installed;

  Guard() {}

  /**
   * Installs the agent, once per JVM. Classes that are already loaded are rewritten too.
   *
   * <p>With {@code -javaagent:byte-buddy-agent.jar} nothing has to be attached. Otherwise the JDK
   * must allow loading an agent at run time; {@code -XX:+EnableDynamicAgentLoading} silences its
   * warning.
   *
   * @throws IllegalStateException if no agent can be loaded; the message names the flag to add
   */
  public static synchronized void install() {
    if (installed) {
      return;
    }
    Instrumentation instrumentation;
    try {
      instrumentation = ByteBuddyAgent.install();
    } catch (RuntimeException refused) {
      throw new IllegalStateException(
          "the simulation needs a Java agent, and this JVM does not allow attaching one: start it with"
              + " -javaagent:<path of byte-buddy-agent.jar>",
          refused);
    }
    Guard guard = new Guard();
    instrumentation.addTransformer(guard, true);
    retransformLoaded(instrumentation);
    installed = true;
  }

  /**
   * Rewrites all loaded classes in one call, since each call pauses the JVM and discards compiled
   * code.
   */
  private static void retransformLoaded(Instrumentation instrumentation) {
    Class<?>[] loaded =
        Stream.of(instrumentation.getAllLoadedClasses())
            .filter(type -> isOurs(type.getClassLoader(), type.getName().replace('.', '/')))
            .filter(type -> !isFlightEvent(type))
            .filter(instrumentation::isModifiableClass)
            .toArray(Class<?>[]::new);
    try {
      retransform(instrumentation, loaded);
    } catch (UnmodifiableClassException | LinkageError impossible) {
      throw new IllegalStateException(
          "a class that is already loaded cannot be rewritten (%s): create the first simulation before"
                  .formatted(impossible)
              + " it is loaded",
          impossible);
    }
  }

  /**
   * The JVM rejects the whole batch if one class failed to initialize or cannot be linked, for
   * example because an optional dependency is missing. Such a class can never run, so bisection
   * finds and skips it.
   */
  private static void retransform(Instrumentation instrumentation, Class<?>[] classes)
      throws UnmodifiableClassException {
    try {
      if (classes.length > 0) {
        instrumentation.retransformClasses(classes);
      }
    } catch (InternalError rejected) {
      if (!String.valueOf(rejected.getMessage()).contains("invalid class")) {
        throw rejected;
      }
      if (classes.length > 1) {
        int middle = classes.length / 2;
        retransform(instrumentation, Arrays.copyOfRange(classes, 0, middle));
        retransform(instrumentation, Arrays.copyOfRange(classes, middle, classes.length));
      }
    }
  }

  /**
   * A running flight recorder has instrumented its event classes, including Pekko's, in a way that
   * the JVM rejects from other agents. They make no forbidden calls.
   */
  private static boolean isFlightEvent(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    return parent != null && (parent.getName().startsWith("jdk.jfr.") || isFlightEvent(parent));
  }

  private static boolean isOurs(ClassLoader loader, String internalName) {
    return loader != null
        && loader != ClassLoader.getPlatformClassLoader()
        && !internalName.startsWith("[")
        && UNTOUCHED.stream().noneMatch(internalName::startsWith);
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] file) {
    if (name == null || !isOurs(loader, name)) {
      return null;
    }
    // An application may bring an old ASM, which rejects newer class files. The JVM would then load
    // them unchanged. So ASM reads them as classes of Java 21, whose format is the same.
    short version = ByteBuffer.wrap(file).getShort(MAJOR_VERSION_OFFSET);
    ClassReader reader =
        new ClassReader(version > Opcodes.V21 ? withVersion(file.clone(), Opcodes.V21) : file);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    boolean usersOwn = LIBRARIES.stream().noneMatch(name::startsWith);
    Sites sites = new EscapeSites(new CallSites(writer, usersOwn), usersOwn);
    if (isVisibleTo(loader)) { // these calls go into most classes, also those of a build tool
      sites = new WaitSites(new StaticSites(sites, usersOwn), usersOwn);
      sites = new JdbcSites(new ProcessSites(sites, usersOwn), usersOwn);
      sites = new StreamSites(new RetrySites(sites, usersOwn), usersOwn);
      sites = name.equals(DaemonSites.CLASS) ? new DaemonSites(sites) : sites;
      sites = PersistenceSites.changes(name) ? new PersistenceSites(sites) : sites;
    }
    reader.accept(sites, 0);
    return sites.changed() ? withVersion(writer.toByteArray(), version) : null;
  }

  private static byte[] withVersion(byte[] file, int major) {
    return ByteBuffer.wrap(file).putShort(MAJOR_VERSION_OFFSET, (short) major).array();
  }

  /** Returns whether a class loader is the simulation's, or descends from it. */
  public static boolean isVisibleTo(ClassLoader loader) {
    return loader != null
        && (loader == Guard.class.getClassLoader() || isVisibleTo(loader.getParent()));
  }
}
