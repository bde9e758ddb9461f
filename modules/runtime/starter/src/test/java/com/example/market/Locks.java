package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.example.market.Downstream.Site;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.HeldLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** Charges cards under a lock, and records each charge in a key. */
final class Locks extends Part<CoordinationService> {
  private static final String LOCK = "terminal";
  private static final Duration WAIT = ofSeconds(30);

  private final Calls calls = new Calls(run, "withLock");
  private final Calls attempts = new Calls(run, "withLock without waiting");
  private final Fence fence = new Fence(run, name);
  private final List<Long> charged = new ArrayList<>();

  Locks(Run run) {
    super(run, "locks");
  }

  @Override
  CoordinationService start(Instance node) {
    return node.coordination();
  }

  @Override
  void request(Instance node, CoordinationService service, long id) {
    if (id % 8 == 0) {
      attempts.track(
          node, id, service.withLock("free-" + id, Duration.ZERO, lock -> completedStage(id)));
    } else if (id % 8 == 1) {
      var isCancelled = new AtomicBoolean();
      var call =
          service.withLock(
              LOCK,
              WAIT,
              lock -> {
                require(
                    Promise.CANCELLED_WORK_DOES_NOT_START,
                    !isCancelled.get(),
                    "%d has started",
                    id);
                return completedStage(id);
              });
      isCancelled.set(call.toCompletableFuture().cancel(false));
    } else if (node.blocks()) {
      calls.track(
          node,
          id,
          service.callWithLock(
              LOCK, WAIT, lock -> charge(node, lock, id).toCompletableFuture().join()));
    } else {
      calls.track(node, id, service.withLock(LOCK, WAIT, lock -> charge(node, lock, id)));
    }
  }

  private CompletionStage<Long> charge(Instance node, HeldLock lock, long id) {
    var charge = run.downstream.call(node, Site.LOCK, id, ofMillis(200), () -> charged.add(id));
    if (charge == null) {
      return null;
    }
    var work =
        charge
            .thenCompose(
                done -> node.coordination().keys(Long.class).update("last-charge", old -> id))
            .toCompletableFuture();
    var lost = lock.lost().toCompletableFuture();
    fence.enter(node, lock.token(), () -> !work.isDone() && !lost.isDone() && lock.isValid());
    return work;
  }

  @Override
  void audit() {
    calls.compareWith(charged);
    ask(
        it ->
            it.withLock(
                LOCK, WAIT, lock -> charge(run.instances.get("n1"), lock, run.traffic.nextId())));
  }
}
