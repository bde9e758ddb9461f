package dev.troupe.scenarios.stage;

import dev.troupe.harness.run.Clients;
import dev.troupe.harness.script.Workload.Setting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Clients that send requests at a fixed rate, spread over the nodes. A subclass defines the next
 * request and how to read its response. Separate observers inspect the nodes before and after.
 */
public abstract class FixedRateClients implements Clients {

  /** The settings of {@link RequestSchedule}, and {@code clients}. */
  public static final Map<String, Setting> SETTINGS = settings();

  private static final Duration PAUSE = Duration.ofMillis(20);

  protected final ClientContext context;
  private final Clients observers;
  private final RandomGenerator random;
  private final RequestSchedule turns;
  private final List<Caller> callers;

  /**
   * @param observers the observers; they start first, and finish after all calls have completed
   */
  protected FixedRateClients(ClientContext context, Clients observers) {
    this(context, observers, context.world().nodes());
  }

  /**
   * @param nodes the nodes that receive the requests
   */
  protected FixedRateClients(ClientContext context, Clients observers, List<String> nodes) {
    this.context = context;
    this.observers = observers;
    this.random = new SplittableRandom(context.seed());
    this.turns = new RequestSchedule(context.world(), context.workload(), this::turn);
    this.callers = Caller.spread(context, RequestSchedule.clients(context.workload()), nodes);
  }

  private static Map<String, Setting> settings() {
    var settings = new TreeMap<>(RequestSchedule.SETTINGS);
    settings.put(RequestSchedule.CLIENTS, Setting.COUNT);
    return Collections.unmodifiableMap(settings);
  }

  /**
   * Chooses the next request, for the next idle caller. Called for skipped turns too, so that
   * skipping one does not change the others.
   */
  protected abstract Consumer<Caller> next(RandomGenerator random);

  protected final List<Caller> callers() {
    return callers;
  }

  /** Skips the turn if all callers are busy. */
  private void turn(int number, boolean asks) {
    Consumer<Caller> next = next(random);
    if (asks) {
      IntStream.range(0, callers.size())
          .mapToObj(i -> callers.get((number - 1 + i) % callers.size()))
          .filter(caller -> !caller.isBusy())
          .findFirst()
          .ifPresent(next);
    }
  }

  @Override
  public boolean ready() {
    return observers.ready();
  }

  @Override
  public void begin() {
    observers.begin();
    turns.begin();
  }

  @Override
  public void finish() {
    turns.end();
    Caller.await(callers, PAUSE, context, observers::finish);
  }

  @Override
  public boolean settled() {
    return observers.settled();
  }

  @Override
  public void giveUp() {
    observers.giveUp();
  }
}
