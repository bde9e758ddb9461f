package dev.troupe.reports.live;

import com.typesafe.config.Config;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.DiskChange;
import dev.troupe.harness.world.DiskCondition;
import dev.troupe.harness.world.LinkRule;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.UserCodeFault;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A world of names: it reports what is done to it, and a leader where somebody names one. */
final class ToyWorld implements World {

  private final long begin = System.nanoTime();
  private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
  private final List<Consumer<TraceEvent>> listeners = new ArrayList<>();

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
  public void crash(String node) {
    tell(node, "crashed");
  }

  @Override
  public void leave(String node) {
    tell(node, "left");
  }

  @Override
  public void cutPower(String node) {
    throw new WorldException("there is no power to be cut here");
  }

  @Override
  public void changeDisk(String node, DiskChange change) {
    throw new WorldException("these nodes have no disks");
  }

  @Override
  public void reconfigure(String node, Config settings) {
    throw new WorldException("these nodes have no settings");
  }

  @Override
  public void failUserCode(String node, UserCodeFault fault, boolean on) {
    throw fault.needsSimulation();
  }

  @Override
  public void idle(boolean on) {
    throw new WorldException("these nodes have no clients");
  }

  @Override
  public boolean isIdle() {
    return false;
  }

  @Override
  public void restart(String node) {
    tell(node, "restarted");
  }

  @Override
  public void pause(String node) {
    tell(node, "paused");
  }

  @Override
  public void resume(String node) {
    tell(node, "resumed");
  }

  @Override
  public void link(String from, String to, LinkRule rule) {
    String name = rule.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    tell(from, "link", "to", to, "rule", name);
  }

  @Override
  public void jumpClock(String node, Duration by) {
    tell(node, "clock-jumped", "by-ms", by.toMillis());
  }

  @Override
  public void driftClocks(String node, double rate) {}

  @Override
  public void disk(String node, DiskCondition condition) {
    tell(node, "disk", condition.details());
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
