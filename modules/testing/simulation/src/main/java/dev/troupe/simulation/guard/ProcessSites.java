package dev.troupe.simulation.guard;

import java.util.stream.IntStream;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites what main methods do: load settings, create an ActorSystem, bind an HTTP server, wait
 * and exit.
 */
final class ProcessSites extends Sites {

  private static final String CALLS = "dev/troupe/simulation/pekko/ProcessCalls";
  private static final String SERVER = "dev/troupe/simulation/pekko/IdleHttpServer";
  private static final String SETTINGS = "dev/troupe/simulation/pekko/LoadedSettings";
  private static final String SETUP = "Lorg/apache/pekko/actor/setup/ActorSystemSetup;";
  private static final String STRING = "Ljava/lang/String;";
  private static final int PORT_PARAMETER = 3;

  /** All other ways to create an ActorSystem call these, with the name first and the setup last. */
  private static final MethodSet FACTORIES =
      MethodSet.of(
          "org/apache/pekko/actor/ActorSystem$.apply",
          "org/apache/pekko/actor/typed/ActorSystem$.createInternal");

  private static final MethodSet BINDS =
      MethodSet.of(
          "org/apache/pekko/http/scaladsl/HttpExt.bindAndHandle",
          "org/apache/pekko/http/scaladsl/HttpExt.bindAndHandleAsync");

  private static final MethodSet OF_JVM =
      MethodSet.of(
          "java/lang/System.exit",
          "java/lang/Runtime.exit",
          "java/lang/Runtime.halt",
          "java/lang/Runtime.addShutdownHook");

  private static final MethodSet LOADS =
      MethodSet.of(
          "com/typesafe/config/ConfigFactory.load()Lcom/typesafe/config/Config;",
          "com/typesafe/config/ConfigFactory.load(Ljava/lang/ClassLoader;)Lcom/typesafe/config/Config;",
          "com/typesafe/config/ConfigFactory.defaultApplication()Lcom/typesafe/config/Config;");

  private static final MethodSet WAITS =
      MethodSet.of(
          "java/util/concurrent/CompletableFuture.get",
          "java/util/concurrent/CompletableFuture.join",
          "java/util/concurrent/CountDownLatch.await",
          "java/lang/Thread.join",
          "java/io/InputStream.read",
          "scala/io/StdIn$.readLine",
          "scala/concurrent/Await.result",
          "scala/concurrent/Await.ready",
          "scala/concurrent/Await$.result",
          "scala/concurrent/Await$.ready");

  ProcessSites(ClassVisitor next, boolean usersOwn) {
    super(next, usersOwn);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    if (FACTORIES.contains(type, method) && parameters.contains(SETUP + ")")) {
      return new Factory(next, Type.getArgumentCount(parameters));
    }
    return BINDS.contains(type, method) ? new Bind(next) : new Caller(next);
  }

  private final class Factory extends Code {
    private final int setupParameter;

    private Factory(MethodVisitor next, int setupParameter) {
      super(next);
      this.setupParameter = setupParameter;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      replace(setupParameter, "setup", SETUP);
      replace(1, "name", STRING);
    }

    private void replace(int parameter, String by, String descriptor) {
      super.visitVarInsn(Opcodes.ALOAD, parameter);
      call(CALLS, by, "(" + descriptor + ")" + descriptor);
      super.visitVarInsn(Opcodes.ASTORE, parameter);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.ARETURN) {
        super.visitInsn(Opcodes.DUP);
        call(CALLS, "created", "(Lorg/apache/pekko/actor/ClassicActorSystemProvider;)V");
      }
      super.visitInsn(opcode);
    }
  }

  private final class Bind extends Code {
    private Bind(MethodVisitor next) {
      super(next);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      var real = new Label();
      call(SERVER, "isUsed", "()Z");
      super.visitJumpInsn(Opcodes.IFEQ, real);
      super.visitVarInsn(Opcodes.ILOAD, PORT_PARAMETER);
      call(SERVER, "bind", "(I)Lscala/concurrent/Future;");
      super.visitInsn(Opcodes.ARETURN);
      super.visitLabel(real);
      super.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    }
  }

  private final class Caller extends Code {
    private Caller(MethodVisitor next) {
      super(next);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if ((usersOwn || type.startsWith("scala/sys/")) && OF_JVM.contains(owner, name)) {
        boolean isStatic = opcode == Opcodes.INVOKESTATIC;
        call(CALLS, name, isStatic ? descriptor : CallSites.withReceiver(owner, descriptor));
        return;
      }
      if (usersOwn && LOADS.hasOwner(owner) && LOADS.contains(owner, name + descriptor)) {
        call(SETTINGS, name, descriptor);
        return;
      }
      if (usersOwn && WAITS.contains(owner, name)) {
        if (descriptor.startsWith("()")) {
          await(Opcodes.DUP);
        } else if (descriptor.startsWith("(Lscala/concurrent/Awaitable;")) {
          await(Opcodes.DUP2, Opcodes.POP);
        } else if (name.equals("get") && opcode == Opcodes.INVOKEVIRTUAL) { // with a timeout
          call(CALLS, name, CallSites.withReceiver(owner, descriptor));
          return;
        }
      }
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    /** The instructions copy the awaited object to the top of the stack. */
    private void await(int... instructions) {
      IntStream.of(instructions).forEach(super::visitInsn);
      call(CALLS, "await", "(Ljava/lang/Object;)V");
    }
  }
}
