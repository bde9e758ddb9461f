package dev.troupe.core.runner;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The methods of an attempt that have made a request. Correct code can skip a stage, as {@code
 * a.get(); b.get();} does if {@code a} fails. At run time that looks like dropping it, so these
 * methods decide.
 */
record Callers(List<StackFrame> stack) {
  private static final Pattern EXTENSIONS =
      Pattern.compile(
          "dev\\.troupe\\.(core|consensus|coordination|membership|replication|resilience|transactions)\\..*");

  static Callers current() {
    Predicate<StackFrame> isTracker = it -> it.getDeclaringClass() == StageTracker.class;
    return new Callers(
        StackWalker.getInstance(
                EnumSet.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES))
            .walk(all -> all.skip(1).dropWhile(isTracker).takeWhile(isTracker.negate()).toList()));
  }

  /** Returns whether none of the application's methods discards a stage, and one awaits a stage. */
  boolean awaitTheirStages() {
    boolean awaits = false;
    for (int i = 1; i < stack.size(); i++) {
      Class<?> type = stack.get(i).getDeclaringClass();
      if (type.getClassLoader() != null && !EXTENSIONS.matcher(type.getName()).matches()) {
        var scanner = new StageScanner(type);
        var method = ClassFile.Method.of(stack.get(i));
        boolean isVoidReference = type.isHidden() && method.descriptor().endsWith(")V");
        if (isVoidReference
            ? scanner.isStage(ClassFile.Method.of(stack.get(i - 1)).returned())
            : scanner.discardsStage(method)) {
          return false;
        }
        awaits |= scanner.hasSeenAnAwait();
      }
    }
    return awaits;
  }
}
