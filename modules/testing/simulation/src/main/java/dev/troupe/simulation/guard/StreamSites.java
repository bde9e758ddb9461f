package dev.troupe.simulation.guard;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reports how the streams of Pekko start and end, and the elements that they drop. */
final class StreamSites extends Sites implements Opcodes {
  private static final String STREAMS = "dev/troupe/simulation/pekko/ApplicationStreams";
  private static final String PACKAGE = "org/apache/pekko/stream/";
  private static final String OF_STAGE = "(L" + PACKAGE + "stage/GraphStageLogic;)V";
  private static final String OF_CONNECTION =
      "(L" + PACKAGE + "impl/fusing/GraphInterpreter$Connection;Ljava/lang/Throwable;)V";

  StreamSites(ClassVisitor next, boolean usersOwn) {
    super(next, usersOwn);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    String site = type.startsWith(PACKAGE) ? type.substring(PACKAGE.length()) + "." + method : "";
    // The other overloads call this one.
    boolean materializes =
        site.equals("impl/PhasedFusingActorMaterializer.materialize")
            && parameters.contains("Map;)");
    return new Code(next) {
      @Override
      public void visitCode() {
        super.visitCode();
        switch (site) {
          case "impl/fusing/GraphInterpreter.complete" -> {
            super.visitVarInsn(ALOAD, 1);
            super.visitInsn(ACONST_NULL);
            call(STREAMS, "closed", OF_CONNECTION);
          }
          case "impl/fusing/GraphInterpreter.fail", "impl/fusing/GraphInterpreter.cancel" -> {
            super.visitVarInsn(ALOAD, 1);
            super.visitVarInsn(ALOAD, 2);
            call(STREAMS, "closed", OF_CONNECTION);
          }
          case "KillSwitches$KillableGraphStageLogic.onSwitch" -> {
            super.visitVarInsn(ALOAD, 0);
            call(STREAMS, "switchedOff", OF_STAGE);
          }
          default -> {
            if (materializes) {
              call(STREAMS, "materializing", "()V");
            }
          }
        }
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        boolean startsStage =
            name.equals("preStart") && site.startsWith("impl/fusing/GraphInterpreter.");
        if (startsStage) {
          super.visitInsn(DUP);
          call(STREAMS, "starting", OF_STAGE);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
      }

      @Override
      public void visitInsn(int opcode) {
        if (opcode == RETURN
            && site.equals("stage/GraphStageLogic.<init>")
            && parameters.equals("(II)V")) {
          super.visitVarInsn(ALOAD, 0);
          call(STREAMS, "created", OF_STAGE);
        } else if (opcode == ARETURN
            && site.equals("ActorAttributes$SupervisionStrategy.decider")) {
          call(STREAMS, "reporting", "(Lscala/Function1;)Lscala/Function1;");
        } else if (materializes && (opcode == ARETURN || opcode == ATHROW)) {
          call(STREAMS, "materialized", "()V");
        }
        super.visitInsn(opcode);
      }
    };
  }
}
