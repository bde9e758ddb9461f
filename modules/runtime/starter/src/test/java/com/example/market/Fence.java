package com.example.market;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A resource outside the cluster, which checks the holders of one lock or leadership. */
final class Fence {
  private record Holder(Instance node, long token, BooleanSupplier isValid) {
    boolean holds() {
      return node.isRunning() && isValid.getAsBoolean();
    }
  }

  private final Run run;
  private final String name;
  private Optional<Holder> latest = Optional.empty();

  Fence(Run run, String name) {
    this.run = run;
    this.name = name;
  }

  /** Called when work starts. */
  void enter(Instance node, long token, BooleanSupplier isValid) {
    var holder = new Holder(node, token, isValid);
    if (holder.holds()) {
      latest
          .filter(it -> it.node != node || it.token != token)
          .ifPresent(
              previous -> {
                String both =
                    "%s has token %d after %s had %d"
                        .formatted(node.name(), token, previous.node.name(), previous.token);
                if (previous.holds()) {
                  run.broken(Promise.ONE_HOLDER, name, both);
                }
                if (token <= previous.token) {
                  run.broken(Promise.TOKENS_RISE, name, both);
                }
              });
      latest = Optional.of(holder);
    }
  }

  boolean isHeld() {
    return latest.filter(Holder::holds).isPresent();
  }
}
