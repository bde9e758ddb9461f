package dev.troupe.cli.catalog;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.reports.live.Dashboard;
import dev.troupe.scenarios.stage.Stage;
import java.util.Optional;

/** Decides which live pages have a dashboard. */
public final class Dashboards {

  private Dashboards() {}

  /** Returns the dashboard of a job that runs an application, with the script's settings. */
  public static Optional<Dashboard> of(Stage.Side side) {
    return side.job()
        .application()
        .map(
            it ->
                HeartbeatSettings.from(
                    withSomeNodes(it.config(side.settings(), side.contenders()))))
        .map(heartbeat -> new Dashboard(heartbeat.health().phi().threshold()));
  }

  /** The threshold can be read only together with a list of nodes. */
  private static Config withSomeNodes(Config config) {
    return ConfigFactory.parseString("troupe.heartbeat.nodes = [a, b]").withFallback(config);
  }
}
