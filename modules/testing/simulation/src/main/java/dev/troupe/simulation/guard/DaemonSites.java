package dev.troupe.simulation.guard;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reports each sharded daemon process, since a node that lacks its role starts no actor for it. */
final class DaemonSites extends Sites {
  private static final String TYPED = "org/apache/pekko/cluster/sharding/typed/";
  private static final String LOCATIONS = "dev/troupe/simulation/pekko/ActorLocations";

  /** The only class that has such sites. */
  static final String CLASS = TYPED + "internal/ShardedDaemonProcessImpl";

  DaemonSites(ClassVisitor next) {
    super(next, false);
  }

  @Override
  Code rewrite(MethodVisitor next, String method, String parameters) {
    return new Code(next) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (name.equals("apply") && owner.equals(TYPED + "scaladsl/EntityTypeKey$")) {
          super.visitInsn(Opcodes.DUP2); // the name, and a class tag
          super.visitInsn(Opcodes.POP);
          call(LOCATIONS, "needsRegion", "(Ljava/lang/String;)V");
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
      }
    };
  }
}
