package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.await;
import static dev.troupe.coordination.extension.Nodes.call;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WatchCostTest {
  private static final int KEYS = 200;
  private static final AtomicInteger BUILT = new AtomicInteger();

  record Flag(int percent) {
    Flag {
      BUILT.incrementAndGet();
    }
  }

  private static void put(Simulation sim, int key, String text) {
    await(sim, "n1", it -> it.keys(String.class).put("flag/" + key, text));
  }

  @Test
  void watchDecodesOnlyWhatHasChangedAndLeavesEarlierMapsAsTheyWere() {
    List<Map<String, Flag>> seen = new ArrayList<>();
    try (var sim = Nodes.of(1, 3).start()) {
      IntStream.range(0, KEYS).forEach(key -> put(sim, key, "{\"percent\":0}"));
      var watch =
          call(
              sim,
              "n1",
              it ->
                  it.keys(Flag.class).watch("flag/").runForeach(seen::add, it.protocol().system()));
      sim.runFor(ofSeconds(1));
      BUILT.set(0);

      put(sim, 1, "{\"percent\":50}");
      put(sim, 2, "unreadable");
      await(sim, "n1", it -> it.keys(String.class).delete("flag/3"));
      sim.runFor(ofSeconds(1));

      assertThat(watch).isNotDone();
      assertThat(BUILT).hasValue(1);
      assertThat(seen.getLast())
          .hasSize(KEYS - 1)
          .containsEntry("1", new Flag(50))
          .containsEntry("2", new Flag(0))
          .doesNotContainKey("3");
      assertThat(seen.getFirst()).hasSize(KEYS).containsEntry("1", new Flag(0));
    }
  }
}
