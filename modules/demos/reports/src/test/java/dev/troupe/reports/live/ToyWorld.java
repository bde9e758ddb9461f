package dev.troupe.reports.live;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.FaultEvent;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.World;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.LinkRule;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A world of names: it reports what is done to it, and a leader where somebody names one. */
final class ToyWorld implements World {

  private final long begin = System.nanoTime();
  private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
  private final List<Consumer<TraceEvent>> listeners = new CopyOnWriteArrayList<>();
  private volatile boolean idle;

  void tell(String node, String what, Object... details) {
    tell(traceMicros(), node, what, details);
  }

  void tell(long atMicros, String node, String what, Object... details) {
    var event = TraceEvent.of(atMicros, node, what, details);
    loop.execute(() -> listeners.forEach(listener -> listener.accept(event)));
  }

  @Override
  public List<String> nodes() {
    return List.of("node-1", "node-2", "node-3");
  }

  @Override
  public void start() {}

  @Override
  public void apply(String node, FaultAction action, boolean active) {
    var event = FaultEvent.of(traceMicros(), node, action, active);
    loop.execute(() -> listeners.forEach(listener -> listener.accept(event)));
  }

  @Override
  public void idle(boolean on) {
    idle = on;
  }

  @Override
  public boolean isIdle() {
    return idle;
  }

  @Override
  public void link(String from, String to, LinkRule rule) {
    String name = rule.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    tell(from, "link", "to", to, "rule", name);
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  @Override
  public long traceMicros() {
    return System.currentTimeMillis() * 1000;
  }

  @Override
  public void after(Duration delay, Runnable task) {
    loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void post(Runnable task) {
    loop.execute(task);
  }

  @Override
  public void onTrace(Consumer<TraceEvent> listener) {
    listeners.add(listener);
  }

  @Override
  public void watchMessages() {}

  @Override
  public Traffic traffic() {
    return new Traffic(List.of(), 0);
  }

  @Override
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    return condition.getAsBoolean();
  }

  @Override
  public void close() {
    loop.shutdownNow();
  }
}
