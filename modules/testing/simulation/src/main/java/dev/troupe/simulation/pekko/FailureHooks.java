package dev.troupe.simulation.pekko;

import dev.troupe.core.trace.Trace;
import dev.troupe.simulation.guard.PersistenceSites;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.internal.AbstractSupervisor;
import org.apache.pekko.actor.typed.internal.BehaviorImpl.FailedBehavior;
import org.apache.pekko.actor.typed.internal.UnstashException;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter.TypedActorFailedException;
import org.apache.pekko.persistence.Eventsourced;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Reports the failures of a real actor system at the two points at which {@link Failures} sees
 * those of a simulated one: a typed supervisor gives an actor up, or an exception leaves an actor.
 * Pekko's log shows neither reliably, so an agent adds a call to the start of four methods. It also
 * adds those of {@link PersistenceHooks}.
 */
@API(status = API.Status.INTERNAL)
public final class FailureHooks implements ClassFileTransformer {

  /**
   * @param call the method of this class to call
   * @param argument the index of the local variable that it gets
   */
  private record Hook(Class<?> owner, String method, String call, int argument) {}

  private record Listener(
      ActorSystem system, Trace trace, BiConsumer<ActorRef, Throwable> onFailure) {}

  private static final List<Hook> HOOKS =
      List.of(
          new Hook(ActorCell.class, "invoke", "runs", 0),
          new Hook(ActorCell.class, "systemInvoke", "runs", 0),
          new Hook(ActorCell.class, "handleInvokeFailure", "fails", 2),
          new Hook(FailedBehavior.class, "<init>", "fails", 1));

  private static final Set<String> INSTALLED = new ConcurrentSkipListSet<>();
  private static final ThreadLocal<ActorCell> RUNNING = new ThreadLocal<>();
  private static volatile @Nullable Listener listener;

  private FailureHooks() {}

  /**
   * Passes each failure of a system's actors to the listener, on the thread of the failed actor and
   * before that actor stops. It replaces the JVM's previous listener.
   *
   * @param trace receives the outages of the journal
   * @throws IllegalStateException if no agent can be loaded, or Pekko lacks one of the methods
   */
  public static synchronized void listen(
      ActorSystem system, Trace trace, BiConsumer<ActorRef, Throwable> onFailure) {
    if (INSTALLED.isEmpty()) {
      Instrumentation agent = ByteBuddyAgent.install();
      agent.addTransformer(new FailureHooks(), true);
      try {
        agent.retransformClasses(
            ActorCell.class, FailedBehavior.class, AbstractSupervisor.class, Eventsourced.class);
      } catch (UnmodifiableClassException e) {
        throw new IllegalStateException("cannot watch the failures of actors", e);
      }
    }
    if (INSTALLED.size() < HOOKS.size()) {
      throw new IllegalStateException(
          "cannot watch the failures of actors with this version of Pekko: it has only "
              + INSTALLED);
    }
    listener = new Listener(system, trace, onFailure);
  }

  /** Returns the jar for {@code -javaagent}, without which a JVM must attach the agent later. */
  public static Path agentJar() {
    try {
      return Path.of(
          ByteBuddyAgent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot find the jar of Byte Buddy's agent", e);
    }
  }

  static Optional<Trace> trace() {
    return Optional.ofNullable(listener).map(Listener::trace);
  }

  /** Called by Pekko before an actor handles a message. */
  public static void runs(Object cell) {
    RUNNING.set((ActorCell) cell);
  }

  /** Called by Pekko. A typed actor that is given up may then throw the same failure again. */
  public static void fails(Object thrown) {
    ActorCell actor = RUNNING.get();
    Listener current = listener;
    if (current != null
        && actor != null
        && actor.system().equals(current.system())
        && !(thrown instanceof TypedActorFailedException)) {
      current.onFailure().accept(actor.self(), UnstashException.unwrap((Throwable) thrown));
    }
  }

  @Override
  public byte @Nullable [] transform(
      ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] file) {
    List<Hook> hooks = HOOKS.stream().filter(it -> it.owner() == loaded).toList();
    if (hooks.isEmpty() && (loaded == null || !PersistenceSites.changes(name))) {
      return null;
    }
    var reader = new ClassReader(file);
    var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, new PersistenceSites(writer)) {
          @Override
          public MethodVisitor visitMethod(
              int access, String method, String descriptor, String signature, String[] thrown) {
            MethodVisitor code = super.visitMethod(access, method, descriptor, signature, thrown);
            return hooks.stream()
                .filter(it -> it.method().equals(method))
                .findAny()
                .map(it -> callingFirst(it, code))
                .orElse(code);
          }
        },
        0);
    return writer.toByteArray();
  }

  private static MethodVisitor callingFirst(Hook hook, MethodVisitor code) {
    return new MethodVisitor(Opcodes.ASM9, code) {
      @Override
      public void visitCode() {
        super.visitCode();
        visitVarInsn(Opcodes.ALOAD, hook.argument());
        visitMethodInsn(
            Opcodes.INVOKESTATIC,
            Type.getInternalName(FailureHooks.class),
            hook.call(),
            "(Ljava/lang/Object;)V",
            false);
        INSTALLED.add(hook.method());
      }
    };
  }
}
