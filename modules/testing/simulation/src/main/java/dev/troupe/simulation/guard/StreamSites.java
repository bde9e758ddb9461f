package dev.troupe.simulation.guard;

import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reports how the streams of Pekko start and end, and the elements that they drop. */
final class StreamSites extends Sites {
  private static final String STREAMS = "dev/troupe/simulation/pekko/ApplicationStreams";
  private static final String STAGE = "org/apache/pekko/stream/stage/GraphStageLogic";
  private static final String INTERPRETER = "org/apache/pekko/stream/impl/fusing/GraphInterpreter";
  private static final String SUPERVISION =
      "org/apache/pekko/stream/ActorAttributes$SupervisionStrategy";
  private static final Set<String> CLOSING = Set.of("complete", "fail", "cancel");

  StreamSites(ClassVisitor next, boolean usersOwn) {
    super(next, usersOwn);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    return new Code(next) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (type.equals(INTERPRETER) && CLOSING.contains(method)) {
          super.visitVarInsn(Opcodes.ALOAD, 1);
          if (method.equals("complete")) {
            super.visitInsn(Opcodes.ACONST_NULL);
          } else {
            super.visitVarInsn(Opcodes.ALOAD, 2);
          }
          call(STREAMS, "closed", "(L" + INTERPRETER + "$Connection;Ljava/lang/Throwable;)V");
        }
      }

      @Override
      public void visitInsn(int opcode) {
        if (opcode == Opcodes.RETURN
            && type.equals(STAGE)
            && method.equals("<init>")
            && parameters.equals("(II)V")) {
          super.visitVarInsn(Opcodes.ALOAD, 0);
          call(STREAMS, "created", "(L" + STAGE + ";)V");
        } else if (opcode == Opcodes.ARETURN
            && type.equals(SUPERVISION)
            && method.equals("decider")) {
          call(STREAMS, "reporting", "(Lscala/Function1;)Lscala/Function1;");
        }
        super.visitInsn(opcode);
      }
    };
  }
}
