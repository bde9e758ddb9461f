package dev.troupe.spring;

import dev.troupe.transactions.jdbc.InboxListener;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Makes a transactional method that has added an inbox key roll back on any exception. Spring would
 * commit on a checked one, and the retry would then skip the rest of the work as a duplicate.
 */
record InboxRollback(TransactionAttributeSource source) implements TransactionAttributeSource {

  static void addTo(TransactionAspectSupport interceptor) {
    var source = interceptor.getTransactionAttributeSource();
    if (source != null && !(source instanceof InboxRollback)) {
      interceptor.setTransactionAttributeSource(new InboxRollback(source));
    }
  }

  @Override
  public boolean isCandidateClass(Class<?> target) {
    return source.isCandidateClass(target);
  }

  /** Spring calls this before each invocation of the method. */
  @Override
  public @Nullable TransactionAttribute getTransactionAttribute(
      Method method, @Nullable Class<?> target) {
    var declared = source.getTransactionAttribute(method, target);
    return declared == null ? null : forInvocation(declared, lastKey());
  }

  private static TransactionAttribute forInvocation(
      TransactionAttribute declared, Optional<InboxListener.Key> callersKey) {
    return new DelegatingTransactionAttribute(declared) {
      @Override
      public boolean rollbackOn(Throwable failure) {
        boolean hasAddedKey = lastKey().isPresent() && !lastKey().equals(callersKey);
        return declared.rollbackOn(failure) || (hasAddedKey && !isExempt(declared, failure));
      }
    };
  }

  private static Optional<InboxListener.Key> lastKey() {
    return WritingTransaction.current().flatMap(WritingTransaction::lastKey);
  }

  /** Returns whether the method's {@code noRollbackFor} names the failure. */
  private static boolean isExempt(TransactionAttribute declared, Throwable failure) {
    return declared instanceof RuleBasedTransactionAttribute rules
        && rules.getRollbackRules().stream()
            .anyMatch(it -> it instanceof NoRollbackRuleAttribute && it.getDepth(failure) >= 0);
  }
}
