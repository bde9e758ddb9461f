package dev.troupe.simulation.guard;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** One pass over a class, which inserts calls to the simulation. */
abstract class Sites extends ClassVisitor {

  /** Whether the class is application code rather than a library. */
  final boolean usersOwn;

  /** The internal name of the class. */
  String type;

  boolean changed;

  Sites(ClassVisitor next, boolean usersOwn) {
    super(Opcodes.ASM9, next);
    this.usersOwn = usersOwn;
  }

  /** Returns whether this pass or a later one has changed the class. */
  boolean changed() {
    return changed || cv instanceof Sites next && next.changed();
  }

  @Override
  public void visit(
      int version, int access, String name, String signature, String parent, String[] interfaces) {
    type = name;
    super.visit(version, access, name, signature, parent, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    return rewrite(
        super.visitMethod(access, name, descriptor, signature, exceptions), name, descriptor);
  }

  abstract Code rewrite(MethodVisitor next, String method, String parameters);

  /** The pass over one method. */
  abstract class Code extends MethodVisitor {

    Code(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    void call(String owner, String name, String descriptor) {
      changed = true;
      super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }
  }
}
