package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.node.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceFileTest {

  @TempDir Path folder;

  @Test
  void eventIsInTheFileAsOneLineOfJsonWhenEmitReturns() throws Exception {
    Path file = folder.resolve("deep/trace.jsonl");
    try (var trace = TraceFile.open(new NodeId("n1"), file, List.of())) {
      trace.emit("said", "text", "a \"quote\"\nand more", "count", 3, "big", 1L << 40, "yes", true);
      var line = new ObjectMapper().readTree(Files.readString(file));
      assertThat(Files.readAllLines(file)).hasSize(1);
      assertThat(line.get("node").asText()).isEqualTo("n1");
      assertThat(line.get("what").asText()).isEqualTo("said");
      assertThat(line.get("text").asText()).isEqualTo("a \"quote\"\nand more");
      assertThat(line.get("count").isInt()).isTrue();
      assertThat(line.get("big").asLong()).isEqualTo(1L << 40);
      assertThat(line.get("yes").asBoolean()).isTrue();
      assertThat(line.get("at").asLong()).isPositive();
    }
  }

  @Test
  void onlyTheListedMeasurementsAreWritten() throws Exception {
    Path file = folder.resolve("trace.jsonl");
    try (var trace = TraceFile.open(new NodeId("n1"), file, List.of("heartbeat-received"))) {
      trace.measure("heartbeat-received", "peer", "n2");
      trace.measure("peer-status", "peer", "n2");
    }
    assertThat(Files.readAllLines(file)).singleElement().asString().contains("heartbeat-received");
  }

  @Test
  void detailDoesNotHideTheTimeOfItsEvent() throws Exception {
    Path file = folder.resolve("trace.jsonl");
    try (var trace = TraceFile.open(new NodeId("n1"), file, List.of())) {
      trace.emit("compensation-done", "at", "noon");
    }
    var line = new ObjectMapper().readTree(Files.readString(file));
    assertThat(line.get("at").asLong()).isPositive();
    assertThat(line.get("detail-at").asText()).isEqualTo("noon");
  }

  @Test
  void restartedNodeAppendsToItsTrace() throws Exception {
    Path file = folder.resolve("trace.jsonl");
    for (int run = 0; run < 2; run++) {
      try (var trace = TraceFile.open(new NodeId("n1"), file, List.of())) {
        trace.emit("node-started");
      }
    }
    assertThat(Files.readAllLines(file)).hasSize(2);
  }
}
