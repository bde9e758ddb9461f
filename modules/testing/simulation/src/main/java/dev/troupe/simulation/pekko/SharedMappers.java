package dev.troupe.simulation.pekko;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperFactory;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * One Jackson mapper per binding, shared by all nodes of a run. Pekko's modules find the current
 * ActorSystem through the thread, so a mapper belongs to none.
 *
 * <p>A new mapper has to introspect every class again, which dominates short runs. Troupe's own
 * tests therefore reuse the mappers of the thread's previous run if the Jackson settings are the
 * same. That is off by default, because a run that customizes a mapper would affect later ones.
 */
final class SharedMappers extends JacksonObjectMapperFactory {

  private static final ThreadLocal<SharedMappers> LATEST = new ThreadLocal<>();

  private final Config settings;
  private final ClassLoader classes; // null for those of the test
  private final Map<String, ObjectMapper> mappers = new HashMap<>();
  private final Set<String> withModules = new HashSet<>();

  SharedMappers(Config settings, ClassLoader classes) {
    this.settings = settings;
    this.classes = classes;
  }

  /** Returns the mappers for a run with this configuration. */
  static SharedMappers of(Config config) {
    Config settings = config.getConfig("pekko.serialization.jackson");
    if (!SystemConfig.REUSE) {
      return new SharedMappers(settings, null);
    }
    SharedMappers latest = LATEST.get();
    if (latest == null
        || latest.settings.root() != settings.root() && !latest.settings.equals(settings)) {
      latest = new SharedMappers(settings, null);
      LATEST.set(latest);
    }
    return latest;
  }

  @Override
  public ObjectMapper newObjectMapper(String binding, JsonFactory factory) {
    ObjectMapper known = mappers.get(binding);
    if (known == null) {
      known = super.newObjectMapper(binding, factory);
      if (classes != null) { // for class names inside a payload
        known.setTypeFactory(known.getTypeFactory().withClassLoader(classes));
      }
      mappers.put(binding, known);
    }
    return known;
  }

  @Override
  public Seq<Module> overrideConfiguredModules(String binding, Seq<Module> configured) {
    return withModules.add(binding)
        ? configured
        : CollectionConverters.asScala(List.<Module>of()).toSeq();
  }
}
