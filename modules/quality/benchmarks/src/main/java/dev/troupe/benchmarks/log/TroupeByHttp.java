package dev.troupe.benchmarks.log;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.node.NodeMain;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Troupe as deployed: three JVMs, and a client that writes registers over HTTP. */
public final class TroupeByHttp implements Contestant {

  static final Factory FACTORY =
      new Factory(
          "Troupe, three JVMs by HTTP",
          "`PUT /registers/KEY` on the leader's node, values of 256 characters; default settings; between the nodes the"
              + " launcher's proxy, as in `troupe up`",
          TroupeByHttp::new);

  /** Three JVMs and the client's JVM all need JIT compilation at the same time. */
  static final Duration LONGER_WARM_UP = Duration.ofSeconds(45);

  private static final int KEYS = 100;

  private final Jvms jvms;
  private final Api leader;
  private final AtomicLong asked = new AtomicLong();

  private TroupeByHttp(Path folder) throws Exception {
    var nodes = NodeSpec.several(3, "registers");
    var voters = nodes.stream().map(NodeSpec::id).toList();
    Map<String, Object> settings = Map.of("troupe.replicated-log.groups.registers.voters", voters);
    jvms = Jvms.start(folder, NodeMain.class, nodes, settings, Jvms.FLAGS);
    leader = jvms.api(Wait.forValue("there is a leader", () -> leader(voters.getFirst())));
  }

  private Optional<String> leader(String node) {
    try {
      var status = jvms.api(node).get("/groups/registers").body();
      String name = status.path("leader").asText();
      return Optional.of(name).filter(known -> !known.isEmpty() && !known.equals("null"));
    } catch (IllegalStateException notYet) {
      return Optional.empty();
    }
  }

  @Override
  public void propose(byte[] command, Answer answer) {
    // As many characters as the other contestants' commands have bytes, none escaped in JSON.
    var value = new String(Base64.getEncoder().encode(command), 0, command.length);
    var body = JsonNodeFactory.instance.objectNode().put("value", value);
    var request = leader.request("/registers/k" + asked.incrementAndGet() % KEYS);
    request.PUT(BodyPublishers.ofString(body.toString()));
    var sent = leader.client().sendAsync(request.build(), BodyHandlers.discarding());
    sent.whenComplete(
        (response, failure) -> answer.committed(failure == null && response.statusCode() == 200));
  }

  @Override
  public long uncountedFsyncs() {
    var nodes = jvms.world().nodes().stream().map(jvms::api);
    return (long) nodes.mapToDouble(node -> node.metric("troupe_disk_forces_total")).sum();
  }

  @Override
  public Duration warmUp() {
    return LONGER_WARM_UP;
  }

  @Override
  public void close() throws IOException {
    jvms.close();
  }
}
