package dev.troupe.spring;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Detects an inbox key that is added through a {@code JdbcTemplate} outside any transaction. A pool
 * without auto-commit rolls that key back, with the rest of the work, although the step succeeds.
 *
 * <p>The template's callback may commit by itself, so only a {@code @Transactional} caller proves
 * the mistake. Without that proof, this only warns.
 */
final class MissingTransaction {
  private static final Logger LOG = LoggerFactory.getLogger(MissingTransaction.class);

  /** By name, because the starter does not depend on Spring JDBC. */
  private static final String TEMPLATE = "org.springframework.jdbc.core.JdbcTemplate";

  private static final Set<Integer> NEEDS_TRANSACTION =
      Set.of(
          TransactionDefinition.PROPAGATION_REQUIRED,
          TransactionDefinition.PROPAGATION_REQUIRES_NEW,
          TransactionDefinition.PROPAGATION_MANDATORY,
          TransactionDefinition.PROPAGATION_NESTED);

  private final TransactionAttributeSource annotations =
      new AnnotationTransactionAttributeSource(false);
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  void check(Connection connection) {
    if (!isOfATemplate(connection) || isManaged()) {
      return;
    }
    Optional<StackFrame> caller =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames -> frames.filter(this::needsTransaction).findFirst());
    if (caller.isPresent()) {
      throw new IllegalStateException(
          "%s.%s is @Transactional, but runs without a transaction, so its writes would be lost. Call it from another bean: Spring starts no transaction for a call on 'this'"
              .formatted(caller.get().getClassName(), caller.get().getMethodName()));
    } else if (!hasWarned.getAndSet(true)) {
      LOG.warn(
          "SqlInbox.add was called through a JdbcTemplate outside a Spring transaction. Unless your code commits that connection, its writes are lost. Call it in a @Transactional method of another bean");
    }
  }

  private static boolean isOfATemplate(Connection connection) {
    return Proxy.isProxyClass(connection.getClass())
        && Proxy.getInvocationHandler(connection)
            .getClass()
            .getNestHost()
            .getName()
            .equals(TEMPLATE);
  }

  /** A transaction manager without synchronization only binds its connection to the thread. */
  private static boolean isManaged() {
    return TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.getResourceMap().isEmpty();
  }

  private boolean needsTransaction(StackFrame frame) {
    try {
      Class<?> type = frame.getDeclaringClass();
      var method =
          type.getDeclaredMethod(frame.getMethodName(), frame.getMethodType().parameterArray());
      var declared = annotations.getTransactionAttribute(method, type);
      return declared != null && NEEDS_TRANSACTION.contains(declared.getPropagationBehavior());
    } catch (NoSuchMethodException | LinkageError constructorOrOptionalDependency) {
      return false;
    }
  }
}
