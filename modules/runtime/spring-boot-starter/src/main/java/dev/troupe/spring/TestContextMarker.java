package dev.troupe.spring;

import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Enables {@link TestNodeConfiguration} in each context that spring-test creates. Only spring-test
 * loads this class. All instances are equal, so contexts are still cached.
 */
record TestContextMarker() implements ContextCustomizerFactory, ContextCustomizer {

  @Override
  public ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return this;
  }

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    context.getBeanFactory().registerSingleton(TestNodeConfiguration.MARKER, this);
  }
}
