package dev.troupe.core.extension;

import java.util.ConcurrentModificationException;
import org.apiguardian.api.API;

/** The one classification of what the application's code throws. */
@API(status = API.Status.INTERNAL)
public enum FailureKind {
  /** The application's own {@link RejectedException}: final, and the call had no effect. */
  REFUSAL,

  /** Troupe has rejected a request that the code made. The code may have had other effects. */
  REJECTED_BY_TROUPE,

  /** This build cannot read the item. Another build may, so it uses no attempt. */
  UNREADABLE,

  /** An error, or an exception that nobody throws to express a business rule. Never a refusal. */
  BUG,

  /** Any other exception. Only from a pure function is it a decision, and so a refusal. */
  OTHER;

  /** Classifies a failure, without the wrappers that stages and futures add. */
  public static FailureKind of(Throwable failure) {
    return switch (Callbacks.cause(failure)) {
      case RejectedException e -> e.isByTroupe ? REJECTED_BY_TROUPE : REFUSAL;
      case JsonValues.UnreadableException e -> UNREADABLE;
      case Throwable e -> isBug(e) ? BUG : OTHER;
    };
  }

  private static boolean isBug(Throwable failure) {
    return failure instanceof Error
        || failure instanceof NullPointerException
        || failure instanceof ClassCastException
        || failure instanceof IndexOutOfBoundsException
        || failure instanceof ArrayStoreException
        || failure instanceof NegativeArraySizeException
        || failure instanceof ConcurrentModificationException
        || failure instanceof MatchException
        || failure instanceof scala.MatchError
        || failure instanceof ReflectiveOperationException
        || (failure instanceof ArithmeticException && isDivisionByZero(failure))
        || (failure instanceof UnsupportedOperationException && isThrownByJdk(failure));
  }

  /**
   * Only the JVM's message sets it apart from a check of an amount. Compiled code omits both that
   * and the stack.
   */
  private static boolean isDivisionByZero(Throwable failure) {
    return failure.getStackTrace().length == 0 || "/ by zero".equals(failure.getMessage());
  }

  /** For example by an immutable collection. */
  private static boolean isThrownByJdk(Throwable failure) {
    StackTraceElement[] stack = failure.getStackTrace();
    return stack.length > 0 && stack[0].getClassName().startsWith("java.");
  }

  /** Returns whether the callee is healthy, and would give the same request the same response. */
  public boolean isRejection() {
    return this == REFUSAL || this == REJECTED_BY_TROUPE;
  }
}
