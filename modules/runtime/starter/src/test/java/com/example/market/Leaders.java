package com.example.market;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.Coordination;
import dev.troupe.simulation.UserCode;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Actors that must run on exactly one node. */
final class Leaders extends Part<Coordination> {
  private final Fence elected = new Fence(run, "runOnLeader");
  private final Fence added = new Fence(run, "runOnLeader");
  private final Fence locked = new Fence(run, "runWhileLocked");

  Leaders(Run run) {
    super(run, "leaders");
  }

  @Override
  Coordination start(Instance node) {
    var consensus = Consensus.get(node.system());
    consensus.runOnLeader(
        "billing",
        lease -> {
          lease
              .lost()
              .thenRun(
                  () -> require(Promise.ONE_HOLDER, !lease.isValid(), "a lost lease is valid"));
          return work(node, elected, lease.token(), lease::isValid);
        });
    if (node.has(Feature.NEW_LEADER_JOB)) {
      consensus.runOnLeader("archiving", lease -> work(node, added, lease.token(), lease::isValid));
    }
    node.coordination()
        .runWhileLocked("cleanup", held -> work(node, locked, held.token(), held.lease()::isValid));
    return node.coordination().protocol();
  }

  private static Behavior<String> work(
      Instance node, Fence fence, long token, BooleanSupplier isValid) {
    return UserCode.of(node.node())
        .supervised(
            Behaviors.setup(
                context -> {
                  var isStopped = new AtomicBoolean();
                  fence.enter(node, token, () -> !isStopped.get() && isValid.getAsBoolean());
                  return Behaviors.receive(String.class)
                      .onSignal(
                          PostStop.class,
                          signal -> {
                            isStopped.set(true);
                            return Behaviors.same();
                          })
                      .build();
                }));
  }

  @Override
  void audit() {
    var jobs = new TreeMap<>(Map.of("billing", elected, "cleanup", locked));
    if (run.instances.get("n1").has(Feature.NEW_LEADER_JOB)) {
      jobs.put("archiving", added);
    }
    run.await(
        Promise.WORK_ENDS,
        name,
        () ->
            jobs.keySet().stream()
                .filter(it -> !jobs.get(it).isHeld())
                .map(it -> it + " runs nowhere")
                .toList());
  }
}
