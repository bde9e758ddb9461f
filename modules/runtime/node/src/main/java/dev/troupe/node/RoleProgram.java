package dev.troupe.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.cluster.ContactsSetup;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.journal.FolderWatch;
import dev.troupe.journal.JournalFailureSetup;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.http.RequestTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The program of {@code troupe node}, which runs the roles that its settings name. */
final class RoleProgram {

  /** Pekko sets no value for this key. */
  private static final String HANDOVER_PHASE =
      "pekko.coordinated-shutdown.phases.before-cluster-shutdown.timeout";

  private RoleProgram() {}

  /**
   * Checks the settings and the data, and starts nothing.
   *
   * @param config from {@link NodeConfig}
   * @throws dev.troupe.core.settings.SettingsException if either is unusable
   */
  static Program of(Config config, Roles roles, Guardian.TerminationListener listener) {
    var settings = NodeSettings.from(config, roles);
    var starters = roles.starters(settings.id(), settings.roles(), config);
    var _ = EndpointSettings.from(config);
    RequestTimeout.check(config);
    TlsStores.check(config);
    var contacts = new ContactsSetup(Addresses.contacts(settings, config), false);
    var storeJournal = new StoreJournal(settings.data(), config);
    settings.data().check(config);
    return new Program(
        overrides(settings, config).withFallback(config),
        guardian -> {
          // The check above has created the journal, even if no role opens it.
          FolderWatch.start(guardian.getSystem().classicSystem(), settings.data().journal());
          return Guardian.create(Troupe.get(guardian.getSystem()).node(), starters, listener);
        },
        List.of(
            contacts,
            storeJournal,
            new JournalFailureSetup(cause -> listener.ended("journal", cause))),
        (system, endpoints) -> endpoints);
  }

  private static Config overrides(NodeSettings settings, Config config) {
    // Cluster roles publish the node's id and roles to the other members.
    var roles = new ArrayList<>(settings.roles());
    roles.add("id-" + settings.id());
    return ConfigFactory.parseMap(
        Map.of(
            "pekko.cluster.roles",
            roles,
            NodeConfig.SEEDS,
            List.of(),
            "troupe.cluster.formation",
            true,
            "troupe.cluster.watchdog",
            true,
            HANDOVER_PHASE,
            handoverPhase(config)));
  }

  /** Returns a timeout for the shutdown's phase that is long enough to hand over the hints. */
  private static Duration handoverPhase(Config config) {
    Duration hints =
        RenamedSettings.apply(config).getDuration("troupe.hints.handover-timeout").plusSeconds(1);
    Duration usual =
        config.getDuration(
            config.hasPath(HANDOVER_PHASE)
                ? HANDOVER_PHASE
                : "pekko.coordinated-shutdown.default-phase-timeout");
    return hints.compareTo(usual) > 0 ? hints : usual;
  }
}
