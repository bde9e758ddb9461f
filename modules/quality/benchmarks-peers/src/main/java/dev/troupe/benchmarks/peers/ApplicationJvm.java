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

  /** Returns a loopback address; the number is 1, 2 or 3. */
  public static String host(int number) {
    return System.getenv().getOrDefault("BENCHMARK_NETWORK", "127.0.0") + "." + number;
  }

  /**
   * Starts a JVM with the node on {@link #host}. Unless the settings differ, it is the only voter.
   */
  public ChildJvm start(int number, int port, Path data, String settings) throws IOException {
    return new ChildJvm(
        flags,
        main,
        """
        troupe { node-name = "%s", voters = [${troupe.node-name}], data-directory = %s }
        pekko.remote.artery.canonical.port = %d
        %s
        """
            .formatted(host(number), ConfigUtil.quoteString(data.toString()), port, settings));
  }

  /** Creates the actor system of such a JVM. */
  public static ActorSystem<Void> system(String settings) {
    var config =
        ConfigFactory.parseString("include required(classpath(\"troupe.conf\"))\n" + settings);
    return ActorSystem.create(Behaviors.empty(), "benchmark", ConfigFactory.load(config));
  }
}
