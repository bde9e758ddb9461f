package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.apache.pekko.actor.setup.ActorSystemSetup;

/**
 * The hooks through which a test tool injects faults into a node and records its messages. The node
 * finds an implementation with {@link ServiceLoader}; the defaults change nothing.
 */
public interface Instrumentation {

  /**
   * Creates the instrumentation for one node.
   *
   * @throws SettingsException if the implementation rejects its options
   */
  static Instrumentation load() {
    try {
      return ServiceLoader.load(Instrumentation.class, Instrumentation.class.getClassLoader())
          .findFirst()
          .orElseGet(() -> new Instrumentation() {});
    } catch (ServiceConfigurationError e) {
      if (e.getCause() instanceof SettingsException invalid) {
        throw invalid;
      }
      throw e;
    }
  }

  /**
   * Applies a line that the launcher has sent on standard input.
   *
   * @throws SettingsException if it is malformed
   */
  default void change(String line) {}

  /** Returns the context that the node's protocols use. */
  default NodeContext over(NodeContext node) {
    return node;
  }

  /** Returns the storage that the node uses for the folder {@code name} in {@code data}. */
  default Storage over(Storage folder, Path data, String name) throws IOException {
    return folder;
  }

  /**
   * Returns the setup of an actor system that has this configuration and records its remote
   * messages.
   *
   * @throws SettingsException if messages cannot be recorded
   */
  default ActorSystemSetup recordingMessages(Config config, NodeId node, Trace messages) {
    throw SettingsException.of(
        config,
        "troupe.node.messages",
        "recording messages needs troupe-harness on the class path: add it, or leave this empty");
  }
}
