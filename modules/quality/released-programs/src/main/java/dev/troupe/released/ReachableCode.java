package dev.troupe.released;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The test code that can run from some starting points. It follows calls through helpers and
 * lambdas, and stops at Troupe's main classes.
 */
final class ReachableCode {

  private static final Set<String> OF_ANY_OBJECT = Set.of("equals", "hashCode", "toString");

  private final ReleasedClasses release;
  private final Set<JavaMember> members = new HashSet<>();
  private final Set<JavaClass> classes = new HashSet<>();
  private final Deque<JavaCodeUnit> pending = new ArrayDeque<>();
  private boolean usesInternals;

  ReachableCode(ReleasedClasses release, Collection<? extends JavaMember> start) {
    this.release = release;
    start.forEach(this::useMember);
    while (!pending.isEmpty()) {
      follow(pending.remove());
    }
  }

  boolean usesInternals() {
    return usesInternals;
  }

  /** Returns the classes of the test code that the JVM has to load. */
  Set<JavaClass> classes() {
    return classes;
  }

  private void follow(JavaCodeUnit code) {
    for (JavaAccess<?> access : code.getAccessesFromSelf()) {
      useClass(access.getTargetOwner());
      access.getTarget().resolveMember().ifPresent(this::useMember);
    }
    code.getRawParameterTypes().forEach(this::useClass);
    code.getInstanceofChecks().forEach(it -> useClass(it.getRawType()));
    code.getTryCatchBlocks().forEach(it -> it.getCaughtThrowables().forEach(this::useClass));
    for (var literal : code.getReferencedClassObjects()) {
      useClass(literal.getValue());
      if (release.isTestCode(literal.getValue())) {
        literal.getValue().getConstructors().forEach(this::useMember); // by reflection
      }
    }
    if (code.isConstructor()) {
      code.getOwner().getMethods().stream().filter(this::mayOverride).forEach(this::useMember);
    }
  }

  private void useMember(JavaMember member) {
    usesInternals |= release.isInternal(member);
    if (release.isTestCode(member.getOwner()) && members.add(member)) {
      useClass(member.getOwner());
      if (member instanceof JavaCodeUnit code) {
        pending.add(code);
      }
    }
  }

  private void useClass(JavaClass type) {
    usesInternals |= release.isInternal(type);
    if (release.isTestCode(type) && classes.add(type)) {
      type.getRawSuperclass().ifPresent(this::useClass);
      type.getRawInterfaces().forEach(this::useClass);
      type.getStaticInitializer().ifPresent(this::useMember);
    }
  }

  /** Returns whether a caller can reach this method through a supertype of its class. */
  private boolean mayOverride(JavaMethod method) {
    JavaClass owner = method.getOwner();
    return Stream.concat(
            owner.getAllRawSuperclasses().stream(), owner.getAllRawInterfaces().stream())
        .anyMatch(parent -> mayDeclare(parent, method));
  }

  /** The methods of other projects' types are not imported, so those may declare any. */
  private boolean mayDeclare(JavaClass parent, JavaMethod method) {
    if (parent.isEquivalentTo(Object.class) || parent.isEquivalentTo(Record.class)) {
      return OF_ANY_OBJECT.contains(method.getName());
    }
    return parent.isFullyImported()
        ? parent.getMethods().stream().anyMatch(it -> it.getName().equals(method.getName()))
        : ReleasedClasses.isVisible(method);
  }
}
