package dev.troupe.workload;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.simulation.ApplicationRun;
import dev.troupe.simulation.AuditedClients;
import dev.troupe.simulation.ClusterCheck;
import org.apiguardian.api.API;

/** Lets {@link ClusterCheck#of(Class)} accept a {@link Workload}. */
@API(status = API.Status.INTERNAL)
public final class WorkloadChecks implements AuditedClients.Provider {
  /** Any URL leads to the simulation's database. */
  private static final String SHARED_DATABASE = "troupe.scenario.database = \"jdbc:h2:mem:shared\"";

  private static final String THREE_VOTERS =
      "troupe.voters = [\"127.0.0.1\", \"127.0.0.2\", \"127.0.0.3\"]";

  @Override
  public ClusterCheck check(Class<?> workload) {
    Definition<?> definition = Definition.of(workload);
    var check = ClusterCheck.of(node -> CheckedWorkload.guardian(workload));
    definition.schema().ifPresent(it -> check.sqlDatabase(it).config(SHARED_DATABASE));
    check.customize(builder -> definition.allowedFailures().forEach(builder::allowFailure));
    return ApplicationRun.configure(
        check, settings(definition), sim -> new CheckedWorkload(workload, sim));
  }

  private static Config settings(Definition<?> workload) {
    Config given = ConfigFactory.load(workload.config());
    return Definition.hasDefaultVoter(given)
        ? ConfigFactory.load(
            ConfigFactory.parseString(THREE_VOTERS).withFallback(workload.config()))
        : given;
  }
}
