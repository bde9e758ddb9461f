package dev.troupe.core.cluster;

import dev.troupe.core.extension.Troupe;
import dev.troupe.core.live.transport.Transport;
import dev.troupe.core.runner.ShutdownDrain;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apiguardian.api.API;

/**
 * Starts what {@code troupe.cluster} switches on, with the actor system. It loads no class of Pekko
 * Cluster otherwise, because that dependency is optional.
 */
@API(status = API.Status.INTERNAL)
public final class ClusterServices extends ExtensionId<Extension> {

  private static final ClusterServices INSTANCE = new ClusterServices();

  private ClusterServices() {}

  /** Called by Pekko. */
  public static ClusterServices getInstance() {
    return INSTANCE;
  }

  @Override
  public Extension createExtension(ActorSystem<?> system) {
    var given = system.settings().setup().get(ContactsSetup.class);
    List<String> contacts = List.of();
    if (isOn(system, "troupe.cluster.formation")) {
      var node = Troupe.get(system).node();
      contacts =
          given
              .map(it -> it.addresses)
              .orElseGet(
                  () ->
                      Contacts.of(system.settings().config(), system.address(), node.id().name()));
      Formation.start(system, contacts, node);
      KeptSettings.check(system.settings().config(), node);
    }
    if (isOn(system, "troupe.cluster.watchdog")) {
      boolean checksSize = given.map(it -> it.isApplication).orElse(true);
      Watchdog.start(system, Troupe.get(system).node(), checksSize);
      LinkWatch.start(system, contacts, Troupe.get(system).node());
    }
    if (system.classicSystem().settings().HasCluster()
        && ShutdownDrain.hasPhase(system, SingletonMargin.PHASE)) {
      MemberWatch.start(system, Troupe.get(system).node());
      DeadLetterFilter.start(system);
    }
    if (system.address().hasGlobalScope()) {
      Transport.start(system);
    }
    return new Extension() {};
  }

  private static boolean isOn(ActorSystem<?> system, String key) {
    var config = system.settings().config();
    return system.address().hasGlobalScope() && config.getBoolean(key);
  }
}
