package dev.troupe.harness.injection;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import dev.troupe.harness.wiretap.WireTap;
import dev.troupe.harness.wiretap.WireTapSetup;
import dev.troupe.log.storage.Storage;
import dev.troupe.node.Instrumentation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Optional;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;

/** The faults that a launcher injects into a node under test, and the recording of its messages. */
public final class InjectedFaults implements Instrumentation {

  private static final String INSTRUMENTS = "pekko.remote.artery.advanced.instruments";

  private final Optional<FaultyClocks> clocks =
      property("troupe.faulty-clocks").map(FaultyClocks::after);
  private final Optional<FaultyDisk> disk =
      property("troupe.faulty-disk").map(FaultyDisk::parse).map(FaultyDisk::new);

  private static Optional<String> property(String name) {
    return Optional.ofNullable(System.getProperty(name));
  }

  @Override
  public void change(String line) {
    if (line.startsWith(FaultyDisk.PREFIX)) {
      disk.ifPresent(it -> it.change(FaultyDisk.parse(line)));
    } else {
      clocks.ifPresent(it -> it.change(FaultyClocks.Change.parse(line)));
    }
  }

  @Override
  public NodeContext over(NodeContext node) {
    return clocks.map(it -> it.over(node)).orElse(node);
  }

  @Override
  public Storage over(Storage folder, Path data, String name) throws IOException {
    return disk.isPresent() ? disk.get().over(folder, data, name) : folder;
  }

  @Override
  public ActorSystemSetup recordingMessages(Config config, NodeId node, Trace messages) {
    var instruments = new ArrayList<>(config.getStringList(INSTRUMENTS));
    instruments.add(WireTap.class.getName());
    return ActorSystemSetup.create(
        BootstrapSetup.create(
            config.withValue(INSTRUMENTS, ConfigValueFactory.fromIterable(instruments))),
        new WireTapSetup(node, messages, ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now())));
  }
}
