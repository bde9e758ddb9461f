package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import dev.troupe.simulation.kernel.Loop;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.MessageDispatcher;
import org.apache.pekko.dispatch.MessageDispatcherConfigurator;
import org.apiguardian.api.API;

/** Created by Pekko for each dispatcher of a simulated node. */
@API(status = API.Status.INTERNAL)
public final class LoopDispatcherConfigurator extends MessageDispatcherConfigurator {

  /** The setting that makes tasks run in order, for dispatchers configured with a single thread. */
  static final String SERIAL = "simulated-serial";

  private final MessageDispatcher dispatcher;

  /** Called by Pekko. */
  public LoopDispatcherConfigurator(Config config, DispatcherPrerequisites prerequisites) {
    super(((Incarnation) Loop.running().host()).node().sharedState().shared(config), prerequisites);
    dispatcher =
        new LoopDispatcher(
            this,
            config.getString("id"),
            Loop.running(),
            config.hasPath(SERIAL) && config.getBoolean(SERIAL));
  }

  @Override
  public MessageDispatcher dispatcher() {
    return dispatcher;
  }
}
