package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.simulation.HostileInput;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the disk of a member of the first release, which that release cannot open itself: its
 * snapshots have keys that it fails to read, and its log has been truncated.
 *
 * <p>{@code -Dtroupe.golden=FOLDER} writes these archives with the classes under test.
 */
class ReleasedDataTest {

  private static final int WRITES = 30;

  private Coordination coordination;

  private Simulation start() {
    return Simulation.seeded(1)
        .config(
            "troupe.replicated-log { voters = [n1], snapshot-every-entries = 10, trailing-entries = 2 }")
        .nodes(
            1,
            node ->
                Behaviors.<Void>setup(
                    context -> {
                      coordination = Coordination.start(context, node);
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(Duration.ofSeconds(3));
  }

  private <R> R ask(Simulation sim, Ask<R> request) {
    var outcome = coordination.ask(request).toCompletableFuture();
    sim.eventually(Duration.ofSeconds(20), "a reply", outcome::isDone);
    return ((Answered<R>) outcome.join()).reply();
  }

  private void put(Simulation sim, List<String> keys, String value) {
    ask(
        sim,
        new Key.Write(0, List.of(), keys.stream().map(key -> Operation.put(key, value)).toList()));
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"similar-keys", "long-key"})
  void snapshotThatTheFirstReleaseCannotReadOpens(String kind) throws IOException {
    var keys =
        kind.equals("long-key") ? List.of("k".repeat(50_001)) : HostileInput.similarKeys(10_000);
    String archive = "first-release-" + kind + ".zip";
    String golden = System.getProperty("troupe.golden");
    try (var sim = start()) {
      SimulatedNode node = sim.node("n1");
      if (golden != null) {
        populate(sim, keys);
        save(node, Path.of(golden, archive));
      }
      node.kill();
      if (golden == null) {
        load(node, archive);
      }
      node.restart();
      sim.runFor(Duration.ofSeconds(3));

      assertThat(ask(sim, new Key.Get("counter")).value()).contains("" + WRITES);
      assertThat(ask(sim, new Lock.Look("door")).holders())
          .extracting(Lock.Holder::note)
          .containsExactly("ada");
      assertThat(ask(sim, new Job.Browse("mails", false, 0, 10)).jobs()).hasSize(1);
      var listed = new ArrayList<String>();
      for (boolean more = true; more; ) {
        var page = ask(sim, new Key.Browse("", listed.isEmpty() ? "" : listed.getLast(), 1_000));
        page.entries().forEach(entry -> listed.add(entry.key()));
        more = page.more();
      }
      listed.remove("counter");
      assertThat(listed.equals(keys.stream().sorted().toList())).as("all keys are listed").isTrue();
      put(sim, List.of("counter"), "writable");
    }
  }

  private void populate(Simulation sim, List<String> keys) {
    long lease = ask(sim, new Lease.Grant("ada", Duration.ofHours(1).toMillis())).lease();
    ask(sim, new Lock.Acquire("door", lease, "ada"));
    ask(sim, new Job.Enqueue("mails", "Bob", 5, 0, 3));
    for (int from = 0; from < keys.size(); from += 1_000) {
      put(sim, keys.subList(from, Math.min(keys.size(), from + 1_000)), "v");
    }
    for (int i = 1; i <= WRITES; i++) {
      put(sim, List.of("counter"), "" + i);
      sim.runFor(Duration.ofMillis(200));
    }
  }

  private static void save(SimulatedNode node, Path archive) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (String name : List.of("journal", "snapshots")) {
        var folder = node.disk().folder(name);
        for (String file : folder.list()) {
          var bytes = ByteBuffer.allocate((int) folder.size(file));
          try (var in = folder.openForRead(file)) {
            in.read(bytes, 0);
          }
          zip.putNextEntry(new ZipEntry(name + "/" + file));
          zip.write(bytes.array());
        }
      }
    }
  }

  private void load(SimulatedNode node, String archive) throws IOException {
    node.disk().replace();
    try (var zip = new ZipInputStream(getClass().getResourceAsStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        String[] path = entry.getName().split("/", 2);
        try (var out = node.disk().folder(path[0]).openForAppend(path[1])) {
          out.append(ByteBuffer.wrap(zip.readAllBytes()));
        }
      }
    }
  }
}
