package dev.troupe.spring;

import dev.troupe.starter.testnode.TestNode;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;

/** Gives a test context a private node. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBean(name = TestNodeConfiguration.MARKER)
class TestNodeConfiguration {
  static final String MARKER = "troupeTestContextMarker";

  /** It is created before the actor system, and so destroyed after it. */
  @Bean(destroyMethod = "deleteFolder")
  TestNode troupeTestNodeState(ApplicationContext context) {
    return new TestNode(Objects.requireNonNull(context.getClassLoader()));
  }

  @Bean
  TestSetup troupeTestSetup(
      TestNode node, ConfigurableEnvironment environment, ApplicationContext context) {
    ClassLoader loader = Objects.requireNonNull(context.getClassLoader());
    var setup = new TestSetup(node, new TestSettings(environment, loader));
    environment.getPropertySources().addFirst(setup.overrides());
    return setup;
  }

  @Bean
  TroupeTestNode troupeTestNode(TestNode node, TroupeLifecycle lifecycle) {
    return new TroupeTestNode(node, lifecycle);
  }
}
