package dev.troupe.simulation.guard;

import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Redirects the connections of {@code DriverManager} and HikariCP to the run's SQL database. Both
 * work as usual outside a run that has such a database.
 */
final class JdbcSites extends Sites implements Opcodes {
  private static final String SIMULATED = "dev/troupe/simulation/pekko/substitutes/SimulatedJdbc";
  private static final String HIKARI = "com/zaxxer/hikari/HikariDataSource";
  private static final String STRING = "Ljava/lang/String;";
  private static final String CONNECTION = "Ljava/sql/Connection;";

  JdbcSites(Sites next, boolean usersOwn) {
    super(next, usersOwn);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    return new Code(next) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (type.equals(HIKARI) && method.equals("getConnection") && parameters.startsWith("()")) {
          Label usual = unlessSimulated();
          mv.visitVarInsn(ALOAD, 0);
          mv.visitMethodInsn(INVOKEVIRTUAL, HIKARI, "isAutoCommit", "()Z", false);
          for (String getter : List.of("getSchema", "getConnectionInitSql")) {
            mv.visitVarInsn(ALOAD, 0);
            mv.visitMethodInsn(INVOKEVIRTUAL, HIKARI, getter, "()" + STRING, false);
          }
          call(SIMULATED, "connect", "(Z" + STRING + STRING + ")" + CONNECTION);
          mv.visitInsn(ARETURN);
          mv.visitLabel(usual);
          mv.visitFrame(F_SAME, 0, null, 0, null);
        }
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (owner.equals("java/sql/DriverManager")
            && name.equals("getConnection")
            && !type.equals(SIMULATED)) {
          call(SIMULATED, name, descriptor);
          return;
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (type.equals(HIKARI) && method.equals("<init>") && name.equals("copyStateTo")) {
          Label usual = unlessSimulated();
          mv.visitInsn(RETURN); // before the pool starts its threads
          mv.visitLabel(usual);
          mv.visitFrame(F_FULL, 2, new Object[] {HIKARI, owner}, 0, null);
        }
      }

      private Label unlessSimulated() {
        var usual = new Label();
        call(SIMULATED, "isActive", "()Z");
        mv.visitJumpInsn(IFEQ, usual);
        return usual;
      }
    };
  }
}
