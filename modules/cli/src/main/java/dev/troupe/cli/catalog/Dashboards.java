package dev.troupe.cli.catalog;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.reports.live.Dashboard;
import dev.troupe.scenarios.blackfriday.BlackFriday;
import dev.troupe.scenarios.stage.Job;
import java.util.Optional;

/** Decides which live pages have a dashboard. */
public final class Dashboards {

  private Dashboards() {}

  /** Returns the dashboard for nodes with these settings, if the job runs all its patterns. */
  public static Optional<Dashboard> of(Job job, Config settings) {
    if (!job.name().equals(BlackFriday.job().name())) {
      return Optional.empty();
    }
    var heartbeat = HeartbeatSettings.from(settings.withFallback(ConfigFactory.defaultReference()));
    return Optional.of(new Dashboard(heartbeat.health().phi().threshold()));
  }
}
