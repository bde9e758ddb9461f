package dev.troupe.simulation.guard;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Routes blocking calls to {@link Waits}. In libraries, only those on futures. */
final class WaitSites extends Sites {
  private static final String WAITS = Type.getInternalName(Waits.class);
  private static final String PACKAGE = "java/util/concurrent/";

  private static final Set<String> REPLACED =
      Stream.of(Waits.class.getDeclaredMethods())
          .filter(it -> Modifier.isPublic(it.getModifiers()))
          .map(it -> it.getName() + Type.getMethodDescriptor(it))
          .collect(Collectors.toSet());

  private static final Map<String, String> INTERFACES =
      Map.of(
          PACKAGE + "CompletableFuture", PACKAGE + "Future",
          PACKAGE + "FutureTask", PACKAGE + "Future",
          PACKAGE + "ArrayBlockingQueue", PACKAGE + "BlockingQueue",
          PACKAGE + "LinkedBlockingQueue", PACKAGE + "BlockingQueue",
          PACKAGE + "locks/ReentrantLock", PACKAGE + "locks/Lock");

  WaitSites(ClassVisitor next, boolean usersOwn) {
    super(next, usersOwn);
  }

  /** Returns the descriptor of the method's replacement. */
  private Optional<String> replacement(
      boolean isStatic, String owner, String name, String descriptor) {
    boolean mayBlock =
        usersOwn
            ? owner.startsWith(PACKAGE) || owner.equals("java/lang/Thread")
            : owner.equals(PACKAGE + "CompletableFuture");
    return !mayBlock
        ? Optional.empty()
        : Stream.of(owner, INTERFACES.getOrDefault(owner, owner))
            .map(receiver -> isStatic ? descriptor : CallSites.withReceiver(receiver, descriptor))
            .filter(it -> REPLACED.contains(name + it))
            .findFirst();
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    return new Code(next) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        var replaced = replacement(opcode == Opcodes.INVOKESTATIC, owner, name, descriptor);
        if (replaced.isPresent()
            && opcode != Opcodes.INVOKESPECIAL) { // A super call would recurse.
          call(WAITS, name, replaced.get());
        } else {
          super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
      }

      // Rewrites a method reference, whose bound receiver must have exactly the declared type.
      @Override
      public void visitInvokeDynamicInsn(
          String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] rewritten = arguments.clone();
        String factory = descriptor;
        if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
            && arguments[1] instanceof Handle to) {
          boolean isStatic = to.getTag() == Opcodes.H_INVOKESTATIC;
          var replaced = replacement(isStatic, to.getOwner(), to.getName(), to.getDesc());
          if (replaced.isPresent()) {
            changed = true;
            rewritten[1] =
                new Handle(Opcodes.H_INVOKESTATIC, WAITS, to.getName(), replaced.get(), false);
            if (Type.getArgumentCount(descriptor) == 1) {
              factory =
                  Type.getMethodDescriptor(
                      Type.getReturnType(descriptor), Type.getArgumentTypes(replaced.get())[0]);
            }
          }
        }
        super.visitInvokeDynamicInsn(name, factory, bootstrap, rewritten);
      }
    };
  }
}
