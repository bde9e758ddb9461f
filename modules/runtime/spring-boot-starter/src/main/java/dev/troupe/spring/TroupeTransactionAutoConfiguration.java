package dev.troupe.spring;

import dev.troupe.core.runner.TransactionCheck;
import dev.troupe.transactions.jdbc.InboxListener;
import java.util.ArrayList;
import org.apiguardian.api.API;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Guards the application's transactions: see {@link InboxRollback} and {@link TransactionCheck}.
 */
@AutoConfiguration(after = TroupeAutoConfiguration.class)
@ConditionalOnClass(name = "org.springframework.transaction.TransactionExecutionListener")
@ConditionalOnBean(TroupeLifecycle.class)
@API(status = API.Status.INTERNAL)
public class TroupeTransactionAutoConfiguration {

  @Bean
  static Tracking troupeTransactionTracking() {
    return new Tracking();
  }

  /** It runs when all beans exist, and so before the work starts. */
  @Bean
  SmartInitializingSingleton troupeTransactionGuards(
      TroupeLifecycle lifecycle, ObjectProvider<TransactionAspectSupport> interceptors) {
    return () -> {
      InboxListener.set(key -> WritingTransaction.current().ifPresent(it -> it.added(key)));
      InboxListener.checkWith(new MissingTransaction()::check);
      interceptors.forEach(InboxRollback::addTo);
      TransactionCheck.of(lifecycle.system())
          .detectWith(() -> WritingTransaction.current().map(WritingTransaction::describe));
    };
  }

  /** Spring Boot would add a listener bean only to the transaction managers that it creates. */
  static final class Tracking implements BeanPostProcessor, PriorityOrdered {
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
      if (bean instanceof AbstractPlatformTransactionManager manager) {
        var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.add(new WritingTransaction.Tracker());
        manager.setTransactionExecutionListeners(listeners);
      }
      return bean;
    }

    @Override
    public int getOrder() {
      return LOWEST_PRECEDENCE;
    }
  }
}
