package dev.troupe.scenarios.stage;

import dev.troupe.harness.script.Workload;
import dev.troupe.harness.script.Workload.Setting;
import dev.troupe.harness.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Schedules requests at a fixed rate, whether or not earlier ones have completed (an open
 * workload). Turns count from 1. A script can skip turns without shifting the others.
 */
public final class RequestSchedule {

  /** The setting for the number of clients; default 8. */
  public static final String CLIENTS = "clients";

  /** The setting that lists the turns in which a request is sent; default all. */
  public static final String TURNS = "turns";

  /** The settings {@code rate} (default 40/s for all clients together) and {@code turns}. */
  public static final Map<String, Setting> SETTINGS =
      Map.of("rate", Setting.RATE, TURNS, Setting.NUMBERS);

  private final World world;
  private final Duration interval;
  private final Optional<List<Integer>> listed;
  private final Turn then;
  private int turn;
  private boolean ended;

  /** What happens at a turn. */
  @FunctionalInterface
  public interface Turn {

    /**
     * @param number the turn, from 1
     * @param asks whether to send a request; if not, still make its random choices, so that the
     *     other turns do not change
     */
    void comes(int number, boolean asks);
  }

  public RequestSchedule(World world, Workload workload, Turn then) {
    this.world = world;
    this.interval = interval(workload);
    this.listed = workload.numbers(TURNS);
    this.then = then;
  }

  /** Returns the number of clients. */
  public static int clients(Workload workload) {
    return workload.count(CLIENTS, 8);
  }

  /** Returns the turns that send a request within this time. */
  public static List<Integer> within(Workload workload, Duration time) {
    int last = (int) time.dividedBy(interval(workload));
    return workload
        .numbers(TURNS)
        .orElseGet(() -> IntStream.rangeClosed(1, last).boxed().toList())
        .stream()
        .filter(turn -> turn <= last)
        .toList();
  }

  /** Returns the time between two turns. */
  public static Duration interval(Workload workload) {
    return Duration.ofNanos((long) (1e9 / workload.perSecond("rate", 40)));
  }

  /** The first turn comes after one interval. */
  public void begin() {
    world.after(interval, this::next);
  }

  /** No more turns come. */
  public void end() {
    ended = true;
  }

  private void next() {
    if (ended) {
      return;
    }
    turn++;
    then.comes(turn, !world.isIdle() && (listed.isEmpty() || listed.get().contains(turn)));
    world.after(interval, this::next);
  }
}
