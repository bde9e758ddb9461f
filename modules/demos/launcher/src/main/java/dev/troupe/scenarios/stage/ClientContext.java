package dev.troupe.scenarios.stage;

import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.harness.script.Workload;
import dev.troupe.harness.world.World;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * What the clients of a run have access to.
 *
 * @param api sends requests to nodes
 * @param history records their calls
 * @param faults records the injected faults in the history
 * @param workload the script's settings for the clients
 * @param seed the seed of their random choices
 */
public record ClientContext(
    World world,
    NodeApi api,
    HistoryRecorder history,
    FaultRecorder faults,
    Workload workload,
    long seed) {

  /**
   * Creates the context for a scene.
   *
   * @param shared the extra delay to tolerate if the nodes share a real machine
   */
  public static ClientContext of(
      Scene scene, HistoryRecorder history, Workload workload, long seed, Duration shared) {
    var lives = FaultRecorder.Lives.of(scene);
    var faults = new FaultRecorder(scene.world(), history, lives, scene.slack(shared));
    return new ClientContext(
        scene.world(), NodeApi.of(scene, seed), history, faults, workload, seed);
  }

  /** Reserves {@code count} process numbers and returns the first. Process 0 records the faults. */
  public int processes(int count) {
    return faults.reserveProcesses(count);
  }

  /** Sends a request that is not recorded in the history. */
  public void ask(String node, NodeApi.Question question, Consumer<NodeApi.Reply> then) {
    api.ask(node, question, then);
  }
}
