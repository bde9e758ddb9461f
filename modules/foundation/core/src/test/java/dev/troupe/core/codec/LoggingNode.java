package dev.troupe.core.codec;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.monitoring.LogSetup;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An actor system that keeps Troupe's log lines, each as {@code event: line}. */
final class LoggingNode implements AutoCloseable {
  final List<String> log = new CopyOnWriteArrayList<>();
  final ActorSystem<Void> system;

  LoggingNode(String settings) {
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "values",
            ActorSystemSetup.create(
                BootstrapSetup.create(ConfigFactory.load(ConfigFactory.parseString(settings))),
                new LogSetup((level, event, line, failure) -> log.add(event + ": " + line))));
  }

  <T> JsonValues<T> values(Class<T> type) {
    return JsonValues.of(system, type);
  }

  @Override
  public void close() {
    ActorTestKit.shutdown(system);
  }
}
