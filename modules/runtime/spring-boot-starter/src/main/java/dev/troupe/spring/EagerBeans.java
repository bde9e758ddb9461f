package dev.troupe.spring;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.context.annotation.Bean;

/**
 * Exempts from lazy initialization each bean that depends on Troupe, directly or through other
 * beans. Its creation may start a worker, and nothing else need ever ask for it.
 */
final class EagerBeans implements LazyInitializationExcludeFilter {
  private final ConfigurableListableBeanFactory beans;
  private final Map<String, List<Class<?>>> typesByBean = new HashMap<>();
  private final Map<Class<?>, List<String>> beansByType = new HashMap<>();

  EagerBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public boolean isExcluded(String name, BeanDefinition definition, Class<?> type) {
    return usesTroupe(name, new HashSet<>());
  }

  private boolean usesTroupe(String bean, Set<String> visited) {
    return visited.add(bean)
        && typesByBean.computeIfAbsent(bean, this::usedTypes).stream()
            .anyMatch(
                type ->
                    type.getName().startsWith("dev.troupe.")
                        || type == ActorSystem.class
                        || beansOf(type).stream().anyMatch(it -> usesTroupe(it, visited)));
  }

  private List<String> beansOf(Class<?> type) {
    return beansByType.computeIfAbsent(
        type, it -> List.of(beans.getBeanNamesForType(it, true, false)));
  }

  private List<Class<?>> usedTypes(String bean) {
    try {
      Stream<Type> injected =
          Stream.<Class<?>>iterate(
                  beans.getType(bean, false), Objects::nonNull, Class::getSuperclass)
              .filter(EagerBeans::isSpecific)
              .flatMap(EagerBeans::injectableTypes);
      return Stream.concat(typesOfFactory(bean), injected)
          .flatMap(EagerBeans::classesIn)
          .filter(EagerBeans::isSpecific)
          .distinct()
          .toList();
    } catch (NoClassDefFoundError | TypeNotPresentException absentLibrary) {
      return List.of();
    }
  }

  /** A factory method can also use the fields of its configuration class. */
  private Stream<Type> typesOfFactory(String bean) {
    if (beans.containsBeanDefinition(bean)
        && beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition) {
      return Stream.ofNullable(definition.getResolvedFactoryMethod())
          .flatMap(
              it ->
                  Stream.concat(
                      Stream.of(it.getGenericReturnType(), it.getDeclaringClass()),
                      Stream.of(it.getGenericParameterTypes())));
    }
    return Stream.empty();
  }

  private static Stream<Type> injectableTypes(Class<?> type) {
    var setters =
        Stream.of(type.getDeclaredMethods())
            .filter(it -> it.getAnnotations().length > 0 && !it.isAnnotationPresent(Bean.class));
    return Stream.concat(
        Stream.of(type.getDeclaredFields()).map(Field::getGenericType),
        Stream.<Executable>concat(Stream.of(type.getDeclaredConstructors()), setters)
            .flatMap(it -> Stream.of(it.getGenericParameterTypes())));
  }

  private static Stream<Class<?>> classesIn(Type type) {
    return switch (type) {
      case Class<?> plain -> Stream.of(plain);
      case ParameterizedType it ->
          Stream.concat(Stream.of(it.getRawType()), Stream.of(it.getActualTypeArguments()))
              .flatMap(EagerBeans::classesIn);
      default -> Stream.empty();
    };
  }

  /** Types such as {@code Object} would connect all beans. */
  private static boolean isSpecific(Class<?> type) {
    return Stream.of("java.", "org.springframework.").noneMatch(type.getName()::startsWith);
  }
}
