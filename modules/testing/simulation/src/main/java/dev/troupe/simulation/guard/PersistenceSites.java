package dev.troupe.simulation.guard;

import java.util.Map;
import org.apiguardian.api.API;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Passes the failures of supervised and of classic persistent actors to {@code PersistenceHooks}.
 */
@API(status = API.Status.INTERNAL)
public final class PersistenceSites extends Sites {
  private static final String HOOKS = "dev/troupe/simulation/pekko/PersistenceHooks";
  private static final String SUPERVISOR =
      "org/apache/pekko/actor/typed/internal/AbstractSupervisor";
  private static final String CLASSIC = "org/apache/pekko/persistence/Eventsourced";
  private static final Map<String, String> CLASSIC_CALLS =
      Map.of(
          "onRecoveryFailure", "stopsClassic",
          "onPersistFailure", "stopsClassic",
          "onPersistRejected", "rejectsClassic");

  public PersistenceSites(ClassVisitor next) {
    super(next, false);
  }

  /** Returns whether this pass changes the class with this internal name. */
  public static boolean changes(String type) {
    return type.equals(SUPERVISOR) || type.equals(CLASSIC);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    return new Code(next) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (type.equals(SUPERVISOR) && method.equals("log") && parameters.endsWith("I)V")) {
          pass(2, "supervises");
        } else if (type.equals(CLASSIC) && CLASSIC_CALLS.containsKey(method)) {
          pass(1, CLASSIC_CALLS.get(method));
        }
      }

      private void pass(int parameter, String hook) {
        super.visitVarInsn(Opcodes.ALOAD, parameter);
        call(HOOKS, hook, "(Ljava/lang/Object;)V");
      }
    };
  }
}
