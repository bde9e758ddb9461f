package dev.troupe.transactions.operations;

import static dev.troupe.transactions.operations.Application.CHOREOGRAPHY;
import static dev.troupe.transactions.operations.Application.ORCHESTRATOR;
import static dev.troupe.transactions.operations.Application.OWNER;
import static dev.troupe.transactions.operations.Application.WITH_MAIL;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.saga.Saga;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/**
 * Opens journals and snapshots that the first release wrote. They contain, for both kinds of saga,
 * twelve finished sagas and three that wait for their charge. Two more choreographed ones wait
 * behind dead letters.
 *
 * <p>{@code -Dtroupe.golden=FOLDER} writes such an archive with the classes under test.
 */
class ReleasedDataTest {

  private static final String ARCHIVE = "first-release.zip";

  @Test
  void sagasInFlightFinishUnderTheirKeysAndFinishedOnesStayFinished() throws IOException {
    String golden = System.getProperty("troupe.golden");
    if (golden != null) {
      write(Path.of(golden, ARCHIVE));
      return;
    }
    try (var app = new Application("")) {
      load(app.sim);
      app.choreographies = List.of(WITH_MAIL.version(2), CHOREOGRAPHY);
      app.restartAll();

      assertThat(app.counts(ORCHESTRATOR)).isEqualTo(Map.of(COMPLETED, 15L));
      assertThat(app.counts(OWNER)).isEqualTo(Map.of(COMPLETED, 17L));
      assertThat(app.sagasOf("reserve")).containsExactly("blocked/1", "blocked/2");
      assertThat(app.sagasOf("mail")).isEmpty();
      assertThat(app.requests)
          .filteredOn(it -> it.saga().startsWith("waiting"))
          .extracting(it -> it.key().client())
          .hasSize(6)
          .containsOnly("saga|orchestrator-0", "choreography|order-payments");
      assertThat(app.start(OWNER, RequestKey.of("done"), "order"))
          .isNotInstanceOf(Saga.Conflict.class);

      app.choreographies = List.of(WITH_MAIL.version(2));
      app.restartAll();
      app.start(OWNER, "new", 1);
      assertThat(app.counts(OWNER)).isEqualTo(Map.of(COMPLETED, 18L));
      assertThat(app.sagasOf("mail")).containsExactly("new/1");
    }
  }

  private static void write(Path archive) throws IOException {
    try (var app = new Application("");
        var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      List.of(ORCHESTRATOR, OWNER).forEach(node -> app.start(node, "done", 12));
      app.ignored.add("charge");
      List.of(ORCHESTRATOR, OWNER).forEach(node -> app.start(node, "waiting", 3));
      app.sim.node("stock").kill();
      app.start(OWNER, "blocked", 2);
      app.sim.runFor(Duration.ofSeconds(10));
      assertThat(app.sim.timesReached("outbox-dead-letter")).isPositive();
      for (SimulatedNode node : app.sim.nodes()) {
        node.kill();
        for (String name : List.of("journal", "snapshots")) {
          var folder = node.disk().folder(name);
          for (String file : folder.list()) {
            var bytes = ByteBuffer.allocate((int) folder.size(file));
            try (var in = folder.openForRead(file)) {
              in.read(bytes, 0);
            }
            zip.putNextEntry(new ZipEntry(node.id() + "/" + name + "/" + file));
            zip.write(bytes.array());
          }
        }
      }
    }
  }

  private void load(Simulation sim) throws IOException {
    sim.nodes().forEach(SimulatedNode::kill);
    sim.nodes().forEach(node -> node.disk().replace());
    try (var zip = new ZipInputStream(getClass().getResourceAsStream(ARCHIVE))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        String[] path = entry.getName().split("/", 3);
        try (var out = sim.node(path[0]).disk().folder(path[1]).openForAppend(path[2])) {
          out.append(ByteBuffer.wrap(zip.readAllBytes()));
        }
      }
    }
  }
}
