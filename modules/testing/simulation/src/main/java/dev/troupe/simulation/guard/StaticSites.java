package dev.troupe.simulation.guard;

import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Reports static initializers, and reads of static generators and counters, to {@link Statics}. */
final class StaticSites extends Sites {

  private static final String STATICS = "dev/troupe/simulation/guard/Statics";

  private static final Set<String> GENERATORS =
      Set.of(
          "Ljava/util/Random;",
          "Ljava/util/SplittableRandom;",
          "Ljava/util/random/RandomGenerator;",
          "Ljava/security/SecureRandom;",
          "Lscala/util/Random;");

  private static final Set<String> COUNTERS =
      Set.of(
          "Ljava/util/concurrent/atomic/AtomicInteger;",
          "Ljava/util/concurrent/atomic/AtomicLong;");

  StaticSites(ClassVisitor next, boolean usersOwn) {
    super(next, usersOwn);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    boolean isInitializer = method.equals("<clinit>");
    return new Code(next) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (isInitializer) {
          call(STATICS, "initializerBegins", "()V");
        }
      }

      @Override
      public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (opcode != Opcodes.GETSTATIC || isInitializer) {
          return;
        }
        if (GENERATORS.contains(descriptor)) {
          call(STATICS, "generator", "(Ljava/lang/Object;)Ljava/lang/Object;");
          super.visitTypeInsn(Opcodes.CHECKCAST, Type.getType(descriptor).getInternalName());
        } else if (usersOwn && COUNTERS.contains(descriptor)) {
          super.visitInsn(Opcodes.DUP);
          super.visitLdcInsn(owner.replace('/', '.'));
          call(STATICS, "counter", "(Ljava/lang/Number;Ljava/lang/String;)V");
        }
      }
    };
  }
}
