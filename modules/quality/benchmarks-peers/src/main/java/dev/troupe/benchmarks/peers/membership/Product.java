package dev.troupe.benchmarks.peers.membership;

import static dev.troupe.benchmarks.peers.ApplicationJvm.host;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigUtil;
import dev.troupe.benchmarks.load.Forks;
import dev.troupe.benchmarks.peers.contest.Build;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A kind of member. Each member listens on its own loopback address, which is also its name. */
sealed interface Product {

  String name();

  /** Starts a member, which joins through member 1. A restart gets the same arguments. */
  Process start(int number) throws IOException;

  /** Has a member publish a value. The member reports that as an update of itself. */
  default void publish(Member member, int value) throws IOException, InterruptedException {
    var input = member.process().outputWriter(UTF_8);
    input.write(value + "\n");
    input.flush();
  }

  /** Serf's agent, with its default profile for a LAN. Values are tags. */
  record Serf(String program, int port, int rpcPort) implements Product {
    @Override
    public String name() {
      return "Serf";
    }

    @Override
    public Process start(int number) throws IOException {
      return new ProcessBuilder(
              program,
              "agent",
              "-node=" + host(number),
              "-bind=%s:%d".formatted(host(number), port),
              "-rpc-addr=%s:%d".formatted(host(number), rpcPort),
              "-retry-join=%s:%d".formatted(host(1), port),
              "-retry-interval=1s")
          .redirectErrorStream(true)
          .start();
    }

    @Override
    public void publish(Member member, int value) throws IOException, InterruptedException {
      String address = "-rpc-addr=%s:%d".formatted(member.name(), rpcPort);
      Member.run(program, "tags", address, "-set", "value=" + value);
    }
  }

  /** Pekko Cluster with its default settings. It publishes no values, and removes no member. */
  record BareCluster(Build build, int port) implements Product {
    @Override
    public String name() {
      return "bare Pekko Cluster";
    }

    @Override
    public Process start(int number) throws IOException {
      // Troupe's jars would add their reference.conf files.
      String libraries =
          Stream.of(build.classPath().split(File.pathSeparator))
              .filter(it -> !new File(it).getName().startsWith("troupe-"))
              .collect(Collectors.joining(File.pathSeparator));
      return Forks.start(
          new Build(name(), libraries, build.options()).flags(),
          BareNode.class,
          """
          pekko.actor.provider = cluster
          pekko.remote.artery.canonical { hostname = "%s", port = %d }
          pekko.cluster.seed-nodes = ["pekko://benchmark@%s:%d"]
          """
              .formatted(host(number), port, host(1), port));
    }
  }

  /** An application on {@code troupe.conf}, whose first three members are the voters. */
  record Troupe(Build build, int port, Path folder) implements Product {
    @Override
    public String name() {
      return build.name();
    }

    @Override
    public Process start(int number) throws IOException {
      String data = ConfigUtil.quoteString(folder.resolve(host(number)).toString());
      return Forks.start(
          build.flags(),
          TroupeNode.class,
          """
          troupe { node-name = "%s", voters = ["%s", "%s", "%s"], data-directory = %s }
          pekko.remote.artery.canonical.port = %d
          """
              .formatted(host(number), host(1), host(2), host(3), data, port));
    }
  }
}
