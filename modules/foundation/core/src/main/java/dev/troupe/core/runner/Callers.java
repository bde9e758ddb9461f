package dev.troupe.core.runner;

import dev.troupe.core.runner.ClassFile.Method;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * The methods of an attempt through which it got a stage. Correct code can skip a stage, as {@code
 * a.get(); b.get();} does if {@code a} fails. At run time that looks like dropping it, so these
 * methods decide.
 */
record Callers(List<StackFrame> stack) {
  private static final List<Class<?>> PLUMBING =
      List.of(
          Callers.class,
          StageFamily.class,
          TrackedStage.class,
          StageTracker.class,
          CompletableFuture.class);

  /** For each call site, whether it discards the converted stage. Every awaited call asks that. */
  private static final ClassValue<Map<String, Boolean>> DISCARDED_CONVERSIONS =
      new ClassValue<>() {
        @Override
        protected Map<String, Boolean> computeValue(Class<?> caller) {
          return new ConcurrentSkipListMap<>();
        }
      };

  /** Returns whether the caller of {@link TrackedStage#toCompletableFuture} discards its result. */
  static boolean discardConversion() {
    var frames =
        StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE)
            .walk(it -> it.skip(1).limit(2).toList());
    StackFrame caller = frames.getLast();
    Class<?> type = caller.getDeclaringClass();
    return type.getClassLoader() != null
        && DISCARDED_CONVERSIONS
            .get(type)
            .computeIfAbsent(
                caller.getMethodName() + caller.getDescriptor() + caller.getByteCodeIndex(),
                site ->
                    new StageScanner(type).discardsResult(caller, Method.of(frames.getFirst())));
  }

  /** Captures the stack from the method that returns the stage to the start of the attempt. */
  static Callers current() {
    var all =
        StackWalker.getInstance(
                EnumSet.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES))
            .walk(Stream::toList);
    long own = all.stream().takeWhile(it -> PLUMBING.contains(it.getDeclaringClass())).count();
    var callers =
        all.stream().skip(own).takeWhile(it -> it.getDeclaringClass() != StageTracker.class);
    return new Callers(Stream.concat(Stream.of(all.get((int) own - 1)), callers).toList());
  }

  /**
   * Follows the stage outwards for as long as it may be returned, and looks for proof of a drop.
   */
  boolean dropStage() {
    boolean isBare = true;
    for (int i = 1; i < stack.size(); i++) {
      StackFrame frame = stack.get(i);
      Class<?> type = frame.getDeclaringClass();
      if (type.getNestHost() == CompletableFuture.class) {
        // Unlike thenCompose, thenApply does not await what its function returns.
        return isBare && (type.getName() + frame.getMethodName()).contains("Apply");
      } else if (type.getClassLoader() == null) {
        continue;
      }

      var scanner = new StageScanner(type);
      var method = Method.of(frame);
      var callee = Method.of(stack.get(i - 1));
      if (scanner.discardsResult(frame, callee)) {
        return true;
      } else if (type.isHidden()) {
        if (method.returned().isEmpty()) {
          return scanner.isStage(callee.returned()); // a method reference for a void function
        }
      } else if (!mayReturnStage(scanner, method, callee)) {
        return false;
      } else {
        isBare = scanner.isStage(method.returned());
      }
    }
    return false;
  }

  /** A proxy, or the bridge method of a generic interface, passes a stage on as an object. */
  private static boolean mayReturnStage(StageScanner scanner, Method method, Method callee) {
    boolean delegates = !scanner.isStage(callee.returned()) || method.name().equals(callee.name());
    return scanner.isStage(method.returned()) || (delegates && !method.returned().isEmpty());
  }
}
