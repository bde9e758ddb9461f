package dev.troupe.benchmarks.peers;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.troupe.benchmarks.load.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The nodes of an application with {@code troupe.conf}, each in a JVM of its own.
 *
 * @param main gets the settings as its argument
 */
public record ApplicationJvm(Class<?> main, List<String> flags) {

  public static final String THREE_VOTERS =
      "troupe.voters = [\"127.0.0.1\", \"127.0.0.2\", \"127.0.0.3\"]";

  /** Starts a JVM with the node 127.0.0.{@code number}. */
  public ChildJvm start(int number, int port, Path data, String settings) throws IOException {
    return new ChildJvm(
        flags,
        main,
        """
        troupe { node-name = "127.0.0.%d", data-directory = %s }
        pekko.remote.artery.canonical.port = %d
        %s
        """
            .formatted(number, ConfigUtil.quoteString(data.toString()), port, settings));
  }

  /** Creates the actor system of such a JVM. */
  public static ActorSystem<Void> system(String settings) {
    var config =
        ConfigFactory.parseString("include required(classpath(\"troupe.conf\"))\n" + settings);
    return ActorSystem.create(Behaviors.empty(), "benchmark", ConfigFactory.load(config));
  }
}
