package dev.troupe.harness.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.harness.injection.FaultyDisk;
import dev.troupe.harness.support.Tooling;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.DiskChange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** The files of one node in the run folder. */
final class NodeFolder {

  /** The canonical port, which the proxy listens on; the node binds {@link #BIND_PORT}. */
  static final int ARTERY_PORT = 25_520;

  static final int BIND_PORT = 25_521;

  private static final int LAST_LINES = 15;

  private final Path folder;

  NodeFolder(Path runFolder, String node) {
    this.folder = runFolder.resolve(node).toAbsolutePath();
  }

  Path folder() {
    return folder;
  }

  Path configuration() {
    return folder.resolve("node.conf");
  }

  Path data() {
    return folder.resolve("data");
  }

  Path trace() {
    return folder.resolve("trace.jsonl");
  }

  Path messages() {
    return folder.resolve("messages.jsonl");
  }

  Path output() {
    return folder.resolve("output.log");
  }

  /** Creates the folder, keeping the files of an earlier start. */
  void create() {
    try {
      Files.createDirectories(data());
    } catch (IOException e) {
      throw new WorldException(
          "Cannot create a node's folder: " + e + ". Choose a run folder that is writable.", e);
    }
  }

  /**
   * Writes the node's configuration for this start. The launcher's settings override the extra
   * ones.
   *
   * @param watched whether the node logs its messages
   */
  void writeConfiguration(
      NodeSpec node,
      Config extra,
      ClusterSpec spec,
      String host,
      List<String> seeds,
      boolean watched) {
    Map<String, Object> own = new LinkedHashMap<>();
    own.put("troupe.node-name", node.id());
    own.put("troupe.node.roles", node.roles());
    own.put("troupe.data-directory", data().toString());
    own.put("troupe.node.trace", trace().toString());
    if (watched) {
      own.put("troupe.node.messages", messages().toString());
    }
    own.put("troupe.node.http.host", host);
    own.put("troupe.node.http.port", spec.httpPort());
    own.put("pekko.remote.artery.canonical.hostname", host);
    own.put("pekko.remote.artery.canonical.port", ARTERY_PORT);
    own.put("pekko.remote.artery.bind.hostname", host);
    own.put("pekko.remote.artery.bind.port", BIND_PORT);
    own.put("pekko.remote.artery.advanced.tcp.outbound-client-hostname", host);
    own.put("pekko.management.http.hostname", host);
    own.put("pekko.management.http.bind-hostname", host);
    own.put("pekko.cluster.seed-nodes", seeds);
    String text =
        """
        # Rewritten at each start of this node: changes made here are lost.
        include required(classpath("%s"))
        # The scenario's settings:
        %s
        # The launcher's settings for this node:
        %s"""
            .formatted(spec.baseConfig(), rendered(extra), rendered(ConfigFactory.parseMap(own)));
    try {
      Files.writeString(configuration(), text);
    } catch (IOException e) {
      throw new WorldException("The configuration of " + node.id() + " cannot be written: " + e, e);
    }
  }

  /** Applies the change to the data folder. The node's process must be stopped or down. */
  void change(DiskChange change, RandomGenerator random) {
    Path backup = folder.resolve("backup");
    try {
      switch (change) {
        case BIT_ROT -> {
          if (!FaultyDisk.rotAnyFile(data(), random)) {
            throw new WorldException(folder.getFileName() + " has no data on its disk");
          }
        }
        case BACKUP -> replace(backup, data());
        case EMPTY_DISK -> Tooling.deleteFolder(data());
        case OLD_DISK -> replace(data(), backup);
      }
    } catch (IOException e) {
      throw new WorldException("'%s' failed in %s: %s".formatted(change.key(), folder, e), e);
    }
  }

  private static void replace(Path target, Path source) throws IOException {
    Tooling.deleteFolder(target);
    if (Files.exists(source)) {
      try (var tree = Files.walk(source)) { // lists each folder before its contents
        for (Path file : tree.toList()) {
          Files.copy(file, target.resolve(source.relativize(file)));
        }
      }
    }
  }

  static String address(String host) {
    return "pekko://troupe@" + host + ":" + ARTERY_PORT;
  }

  /** The end of the node's output, for an error message. */
  String lastOutput() {
    return lastLines(LAST_LINES);
  }

  String lastLines(int count) {
    try {
      // Decode leniently, so that invalid bytes do not hide the rest.
      List<String> lines =
          new String(Files.readAllBytes(output()), StandardCharsets.UTF_8).lines().toList();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
    } catch (IOException e) {
      return "(no output: " + e + ")";
    }
  }

  private static String rendered(Config config) {
    if (config.isEmpty()) {
      return ""; // Its own rendering, "{}", would end the document.
    }
    return config
        .root()
        .render(ConfigRenderOptions.defaults().setOriginComments(false).setJson(false));
  }
}
