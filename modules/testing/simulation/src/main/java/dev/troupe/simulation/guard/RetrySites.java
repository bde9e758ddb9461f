package dev.troupe.simulation.guard;

import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Reports the failures that Pekko and Troupe handle by restarting, resuming, retrying or skipping.
 */
final class RetrySites extends Sites {
  private static final String FAILURES = "dev/troupe/simulation/pekko/HandledFailures";

  /** Methods that are given each such failure, whether or not they log it. */
  private static final Map<String, String> REPORTERS =
      Map.of(
          "org/apache/pekko/actor/typed/internal/AbstractSupervisor.log",
              "a supervised actor failed",
          "org/apache/pekko/stream/scaladsl/RestartWithBackoffLogic.logIt", "a stream failed",
          "dev/troupe/core/extension/FailureReporter.attemptFailed",
              "a saga, job, outbox or view failed");

  private static final String PROJECTION = "org/apache/pekko/projection/internal/Telemetry";
  private static final Set<String> RESTARTERS =
      Set.of(
          "org/apache/pekko/actor/typed/internal/RestartSupervisor",
          "org/apache/pekko/stream/scaladsl/RestartWithBackoffLogic");
  private static final String RETRY_POLICY = "dev/troupe/core/extension/RetryPolicy";
  private static final String DELAY = "Lscala/concurrent/duration/FiniteDuration;";
  private static final int FAILURE_PARAMETER = 2;

  RetrySites(ClassVisitor next, boolean usersOwn) {
    super(next, usersOwn);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    boolean isRetryDelay = type.equals(RETRY_POLICY) && method.equals("delay");
    return new Code(next) {
      @Override
      public void visitCode() {
        super.visitCode();
        String what = REPORTERS.get(type + "." + method.substring(method.lastIndexOf('$') + 1));
        if (what != null) {
          super.visitVarInsn(Opcodes.ALOAD, FAILURE_PARAMETER);
          report(what);
        }
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (owner.equals(PROJECTION) && name.equals("error")) {
          super.visitInsn(Opcodes.DUP);
          report("a projection failed");
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (RESTARTERS.contains(type)
            && name.startsWith("calculate")
            && descriptor.endsWith(")" + DELAY)) {
          super.visitInsn(Opcodes.DUP);
          call(FAILURES, "backsOff", "(" + DELAY + ")V");
        }
      }

      @Override
      public void visitInsn(int opcode) {
        if (opcode == Opcodes.ARETURN && isRetryDelay) {
          super.visitInsn(Opcodes.DUP);
          call(FAILURES, "backsOff", "(Ljava/time/Duration;)V");
        }
        super.visitInsn(opcode);
      }

      private void report(String what) {
        super.visitLdcInsn(what);
        call(FAILURES, "handled", "(Ljava/lang/Throwable;Ljava/lang/String;)V");
      }
    };
  }
}
