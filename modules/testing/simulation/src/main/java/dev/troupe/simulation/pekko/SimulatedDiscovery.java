package dev.troupe.simulation.pekko;

import dev.troupe.simulation.kernel.Loop;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import scala.Option;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The service discovery of Cluster Bootstrap. Like the Kubernetes API, it lists the nodes whose
 * process runs, also those that are paused or behind a partition. It uses reflection, so that the
 * application alone chooses the version of Pekko Discovery.
 */
@API(status = API.Status.INTERNAL)
public final class SimulatedDiscovery {

  private static final String RESOLVED = "org.apache.pekko.discovery.ServiceDiscovery$Resolved";

  private SimulatedDiscovery() {}

  /** Replaces the result of Bootstrap's lookup in a simulated node; see {@code EscapeSites}. */
  public static Future<?> insteadOf(Future<?> real) {
    Loop loop = Loop.running();
    if (loop == null || !(loop.host() instanceof Incarnation asking)) {
      return real;
    }
    try {
      var target =
          Class.forName(RESOLVED + "Target")
              .getConstructor(String.class, Option.class, Option.class);
      List<Object> targets = new ArrayList<>();
      for (String host : asking.node().runningHosts()) {
        targets.add(target.newInstance(host, Option.apply(ManagementConfig.PORT), Option.empty()));
      }
      return Future.successful(
          Class.forName(RESOLVED)
              .getConstructor(String.class, Seq.class)
              .newInstance(SystemConfig.CLUSTER, CollectionConverters.asScala(targets).toList()));
    } catch (ReflectiveOperationException changed) {
      loop.fail("this version of Pekko Discovery cannot be simulated: " + changed, changed);
      return real;
    }
  }
}
