package dev.troupe.spring;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.monitoring.TroupeMetrics;
import dev.troupe.core.monitoring.TroupeTracing;
import dev.troupe.membership.Membership;
import dev.troupe.replication.Replication;
import dev.troupe.resilience.Resilience;
import dev.troupe.transactions.Transactions;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Objects;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;

/** Offers the actor system and Troupe's extensions as beans. */
@AutoConfiguration
@Import(TestNodeConfiguration.class)
@API(status = API.Status.INTERNAL)
public class TroupeAutoConfiguration {

  /** All nodes of a cluster need the same name, so it must not follow the application's. */
  private static final String SYSTEM_NAME = "troupe";

  @Bean
  @Lazy(false) // Other nodes depend on this node's replicas.
  TroupeLifecycle troupeLifecycle(
      ConfigurableEnvironment environment,
      ApplicationContext context,
      ObjectProvider<TestSetup> tests) {
    // A test's setup adds properties, so it comes before the settings.
    TestSetup test = tests.getIfAvailable();
    ClassLoader loader = Objects.requireNonNull(context.getClassLoader());
    var setup =
        BootstrapSetup.create(new SpringSettings(environment, loader).load())
            .withClassloader(loader);
    return new TroupeLifecycle(
        test == null
            ? ActorSystem.create(Behaviors.empty(), SYSTEM_NAME, setup)
            : test.start(SYSTEM_NAME, setup),
        context);
  }

  @Bean
  static EagerBeans troupeEagerBeans(ConfigurableListableBeanFactory beans) {
    return new EagerBeans(beans);
  }

  @Bean(destroyMethod = "")
  ActorSystem<Void> troupeActorSystem(TroupeLifecycle lifecycle) {
    return lifecycle.system();
  }

  @Bean(destroyMethod = "")
  Transactions troupeTransactions(TroupeLifecycle lifecycle) {
    return Transactions.get(lifecycle.system());
  }

  @Bean(destroyMethod = "")
  CoordinationService troupeCoordination(TroupeLifecycle lifecycle) {
    return CoordinationService.get(lifecycle.system());
  }

  @Bean(destroyMethod = "")
  JournalAdmin troupeJournalAdmin(TroupeLifecycle lifecycle) {
    return JournalAdmin.get(lifecycle.system());
  }

  // These start only if a bean asks for them.

  @Bean(destroyMethod = "")
  @Lazy
  Consensus troupeConsensus(TroupeLifecycle lifecycle) {
    return Consensus.get(lifecycle.system());
  }

  @Bean(destroyMethod = "")
  @Lazy
  Membership troupeMembership(TroupeLifecycle lifecycle) {
    return Membership.get(lifecycle.system());
  }

  @Bean(destroyMethod = "")
  @Lazy
  Replication troupeReplication(TroupeLifecycle lifecycle) {
    return Replication.get(lifecycle.system());
  }

  @Bean(destroyMethod = "")
  @Lazy
  Resilience troupeResilience(TroupeLifecycle lifecycle) {
    return Resilience.get(lifecycle.system());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static class WithHealth {

    /** Actuator names it {@code troupe}. The check has its own timeout. */
    @Bean
    HealthIndicator troupeHealthIndicator(JournalAdmin journal) {
      return () -> {
        var readiness = journal.readiness().toCompletableFuture().join();
        return readiness.healthy()
            ? Health.up().build()
            : Health.outOfService().withDetail("reason", readiness.reason()).build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
  static class WithBoot3Health {
    @Bean
    Boot3Health troupeHealthIndicator(JournalAdmin journal) {
      return new Boot3Health(journal);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
  static class WithMetrics {
    @Bean
    TroupeMetrics troupeMetrics(TroupeLifecycle lifecycle) {
      return new TroupeMetrics(lifecycle.system());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.opentelemetry.api.OpenTelemetry")
  static class WithTracing {

    /** It runs when all beans exist, and so before the work starts. */
    @Bean
    SmartInitializingSingleton troupeTracing(
        TroupeLifecycle lifecycle, ObjectProvider<OpenTelemetry> telemetry) {
      return () -> telemetry.ifUnique(it -> TroupeTracing.install(lifecycle.system(), it));
    }
  }
}
