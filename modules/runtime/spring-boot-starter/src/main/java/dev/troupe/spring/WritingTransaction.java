package dev.troupe.spring;

import dev.troupe.transactions.jdbc.InboxListener;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A Spring transaction that is not read-only. As a synchronization, this is suspended and discarded
 * with its transaction. Spring's own flags do not suffice: they stay set in {@code afterCommit}.
 */
final class WritingTransaction implements TransactionSynchronization {
  private final String name;
  private boolean isCommitted;
  private Optional<InboxListener.Key> lastKey = Optional.empty();

  /** Tracks the transactions of one transaction manager. */
  static final class Tracker implements TransactionExecutionListener {
    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null
          && transaction.isNewTransaction()
          && !transaction.isReadOnly()
          && TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(
            new WritingTransaction(transaction.getTransactionName()));
      }
    }
  }

  private WritingTransaction(String name) {
    this.name = name;
  }

  /** Returns this thread's transaction, unless it has ended. */
  static Optional<WritingTransaction> current() {
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      for (var synchronization : TransactionSynchronizationManager.getSynchronizations()) {
        if (synchronization instanceof WritingTransaction it && !it.isCommitted) {
          return Optional.of(it);
        }
      }
    }
    return Optional.empty();
  }

  String describe() {
    return name.isEmpty() ? "a transaction" : "the transaction of " + name;
  }

  void added(InboxListener.Key key) {
    lastKey = Optional.of(key);
  }

  Optional<InboxListener.Key> lastKey() {
    return lastKey;
  }

  /** Precedes the application's callbacks. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void afterCommit() {
    isCommitted = true;
  }
}
