package dev.troupe.transactions.saga;

import static dev.troupe.transactions.saga.World.require;

import java.util.List;

/**
 * The provider's ledger in a {@link World}. Entries are only added, and one with a known key is
 * ignored. A reversal is an entry like any other, so it creates money if its step had no effect.
 * Only {@code compensatedBy} and an operator may rely on more: they can cancel a step.
 */
final class WorldLedger {

  private record Entry(String step, String key, int amount) {}

  /** The provider refuses this action or reversal from now on. */
  private record Blocked(String step, boolean isReversal) {}

  /** Somebody had the right to turn the saga back. */
  record Decided() {}

  private WorldLedger() {}

  static boolean isBlocked(World world, String step) {
    return world.has(new Blocked(step, false));
  }

  static boolean hasPosted(World world, String step) {
    return !entries(world, step).isEmpty();
  }

  static void post(World world, String step, String key) {
    world.add(new Entry(step, key, 1));
  }

  static void reverse(World world, String step, String key) {
    if (!world.has(new Blocked(step, true))) {
      world.add(new Entry(step, key, -1));
    }
  }

  /** Refuses a step permanently. */
  static void block(World world, String step) {
    world.add(new Blocked(step, false));
  }

  static void cancel(World world, String step) {
    correct(world, step, 0);
  }

  /** An operator makes the provider agree with the settlement, and stops further calls. */
  static void repair(World world, String step, boolean isDone) {
    boolean isPayment = step.equals(CheckedFlow.SIGNAL);
    if (isPayment && world.saga().step(step).results().has(LocalStep.JSON)) {
      correct(world, step, -1);
    } else if (!isPayment) {
      correct(world, step, isDone ? 1 : 0);
    }
    if (!isDone) {
      world.add(new Decided());
      if (world.flow.isReversed(step)) {
        world.add(new Blocked(step, true));
      }
    }
  }

  private static void correct(World world, String step, int wanted) {
    block(world, step);
    int amount = wanted - balance(world, step);
    if (amount != 0) {
      world.add(new Entry(step, "correction " + entries(world, step).size(), amount));
    }
  }

  static int balance(World world, String step) {
    return entries(world, step).stream().mapToInt(Entry::amount).sum();
  }

  private static List<Entry> entries(World world, String step) {
    return world.all(Entry.class).stream().filter(it -> it.step().equals(step)).toList();
  }

  /** Compares the saga's status with the ledger. {@link WorldCallers} audits the payments. */
  static void audit(World world) {
    Progress saga = world.saga();
    List<String> steps =
        world.all(Entry.class).stream()
            .map(Entry::step)
            .filter(it -> !it.equals(CheckedFlow.SIGNAL))
            .distinct()
            .toList();
    for (String step : steps) {
      require(balance(world, step) >= 0, "a step without an effect is reversed");
      require(balance(world, step) <= 1, "an effect stands twice");
    }
    List<String> standing = steps.stream().filter(it -> balance(world, it) == 1).sorted().toList();
    if (saga.status() == SagaStatus.COMPLETED) {
      require(
          standing.equals(world.flow.effects().stream().sorted().toList()),
          "COMPLETED, but not every effect stands once");
    } else if (saga.status() == SagaStatus.COMPENSATED) {
      // The steps of finished rounds are no longer among the saga's.
      require(
          standing.stream().allMatch(it -> saga.findStep(it).isEmpty()),
          "COMPENSATED, but an effect stands");
      require(world.has(new Decided()), "COMPENSATED, but nobody has decided so");
    }
  }
}
