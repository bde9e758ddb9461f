package dev.troupe.core.runner;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The calls through which the application got a stage. In {@code a.get(); b.get();} a failure of
 * {@code a} skips {@code b}, which at run time looks as if it was dropped. The bytecode of these
 * calls tells the two cases apart.
 */
record StageOrigin(List<StackFrame> stack) {
  private static final List<Class<?>> PLUMBING =
      List.of(
          StageOrigin.class,
          StageFamily.class,
          TrackedStage.class,
          StageTracker.class,
          CompletableFuture.class);

  /** Captures the stack up to the start of the attempt, or of the callback of a stage. */
  static StageOrigin here() {
    Predicate<StackFrame> isPlumbing =
        it -> PLUMBING.contains(it.getDeclaringClass().getNestHost());
    return new StageOrigin(
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(all -> all.dropWhile(isPlumbing).takeWhile(isPlumbing.negate()).toList()));
  }

  /**
   * Follows the stage outwards while it is returned. The JDK's methods, such as {@code map}, count
   * as returning it.
   */
  boolean keepsStage() {
    return stack.stream()
        .filter(it -> it.getDeclaringClass().getClassLoader() != null)
        .map(StageOrigin::use)
        .dropWhile(ResultUse.RETURNED::equals)
        .limit(1)
        .anyMatch(ResultUse.KEPT::equals);
  }

  private static ResultUse use(StackFrame frame) {
    return new StageScanner(frame.getDeclaringClass())
        .file(ClassFile.Method.of(frame).owner())
        .flatMap(it -> it.useOfResult(frame))
        .orElse(ResultUse.RETURNED); // a generated proxy
  }
}
