package dev.troupe.coordination.registry;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Watcher;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A service registry. Each instance is a key, {@code services/NAME/INSTANCE}, that is attached to a
 * lease.
 */
public final class Services {

  private static final String PREFIX = "services/";

  private Services() {}

  /** The internal messages of a registration. */
  public sealed interface Message permits Registration.Event {}

  /**
   * Creates an actor that keeps an instance registered for as long as it runs, and registers it
   * again after a lost lease. At a planned shutdown, it removes the registration before the phase
   * {@code service-unbind}, in which servers stop accepting connections.
   *
   * @param service the service's name, which must not be empty or contain {@code /}
   * @param instance unique within the service, such as the node's id
   * @param address whatever clients need to reach the instance
   */
  public static Behavior<Message> register(
      Coordination coordination, String service, String instance, String address) {
    String key = PREFIX + named(service) + "/" + instance;
    return Behaviors.setup(context -> new Registration(context, coordination, key, address));
  }

  /**
   * Creates an actor that reports the instances of a service with their addresses, at the start and
   * after every change.
   *
   * @param listener is called in that actor
   */
  public static Behavior<Watcher.Heard> observe(
      Coordination coordination, String service, Consumer<SortedMap<String, String>> listener) {
    String prefix = PREFIX + named(service) + "/";
    return Watcher.all(coordination, prefix, listener);
  }

  private static String named(String service) {
    if (service.isEmpty() || service.contains("/")) {
      throw new IllegalArgumentException(
          "invalid service name '%s': use at least one character, and no /".formatted(service));
    }
    return service;
  }
}
