package dev.troupe.replication.balance;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.resilience.Targets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Spreads calls over interchangeable targets. Thread-safe.
 *
 * <p>A target that fails at once is never busy, and would attract most calls. So from a failure
 * until its next success, a target is passed over if it has had its share by weight.
 */
public final class Balancer<T> implements Targets<T> {

  /** How a target is chosen. A target with twice the weight gets twice the load. */
  public enum Policy {
    /** Each in turn, however busy it is. */
    ROUND_ROBIN,
    /** The one with the fewest calls in flight. */
    LEAST_CONNECTIONS,
    /**
     * The less busy of two random targets. This keeps many balancers from all choosing the same
     * one.
     */
    POWER_OF_TWO_CHOICES
  }

  private static final class Target<T> {
    private final T value;
    private int weight;
    private int inFlight;
    private boolean hasFailed;
    private long lastCall;
    private long turn; // smooth weighted round robin: the highest is next

    Target(T value) {
      this.value = value;
    }

    double load() {
      return (double) inFlight / weight;
    }
  }

  private final Policy policy;
  private final RandomGenerator random;
  private List<Target<T>> targets = List.of();
  private long calls;

  /**
   * Creates a balancer without targets.
   *
   * @param random used by {@link Policy#POWER_OF_TWO_CHOICES}
   */
  public Balancer(Policy policy, RandomGenerator random) {
    this.policy = policy;
    this.random = random;
  }

  /**
   * Sets the targets. One that was present before keeps its count of calls in flight.
   *
   * @param weights at least 1 each
   * @throws IllegalArgumentException if a weight is less
   */
  public synchronized void among(Map<T, Integer> weights) {
    Map<T, Target<T>> known = new LinkedHashMap<>();
    targets.forEach(target -> known.put(target.value, target));
    var next = new ArrayList<Target<T>>();
    weights.forEach(
        (value, weight) -> {
          if (weight < 1) {
            throw new IllegalArgumentException(
                "%s has the weight %d: use 1 or more".formatted(value, weight));
          }
          Target<T> target = known.computeIfAbsent(value, Target::new);
          target.weight = weight;
          next.add(target);
        });
    targets = List.copyOf(next);
  }

  /** {@inheritDoc} The stage fails with {@link IllegalStateException} if there is no target. */
  @Override
  public <R> CompletionStage<R> call(Function<T, CompletionStage<R>> call) {
    Target<T> chosen;
    synchronized (this) {
      if (targets.isEmpty()) {
        return CompletableFuture.failedFuture(
            new IllegalStateException("The balancer has no targets. Set them with among()."));
      }
      calls++;
      chosen = choose();
      chosen.inFlight++;
      chosen.lastCall = calls;
    }
    CompletionStage<R> answer = Callbacks.stage(() -> call.apply(chosen.value));
    // The caller gets a copy: cancelling the stage that lowers the count would skip that.
    return answer
        .whenComplete((value, failure) -> ended(chosen, failure != null))
        .thenApply(Function.identity());
  }

  private synchronized void ended(Target<T> target, boolean hasFailed) {
    target.inFlight--;
    target.hasFailed = hasFailed;
  }

  private Target<T> choose() {
    return switch (policy) {
      case ROUND_ROBIN -> next();
      case LEAST_CONNECTIONS -> idlest(eligible(targets));
      case POWER_OF_TWO_CHOICES -> idlest(eligible(two()));
    };
  }

  /** Leaves out the failing targets that have had their share, unless none would remain. */
  private List<Target<T>> eligible(List<Target<T>> some) {
    double allWeights = targets.stream().mapToDouble(it -> it.weight).sum();
    List<Target<T>> eligible =
        some.stream()
            .filter(it -> !it.hasFailed || calls - it.lastCall >= allWeights / it.weight)
            .toList();
    return eligible.isEmpty() ? some : eligible;
  }

  /** Returns two random targets, distinct if possible. */
  private List<Target<T>> two() {
    int size = targets.size();
    int one = random.nextInt(size);
    int apart = size == 1 ? 0 : random.nextInt(1, size);
    return List.of(targets.get(one), targets.get((one + apart) % size));
  }

  /** Among equally busy targets, chooses the one that was chosen least recently. */
  private Target<T> idlest(List<Target<T>> some) {
    Target<T> best = some.getFirst();
    for (Target<T> other : some) {
      if (other.load() < best.load() || other.load() == best.load() && other.turn < best.turn) {
        best = other;
      }
    }
    best.turn = targets.stream().mapToLong(target -> target.turn).max().orElse(0) + 1;
    return best;
  }

  private Target<T> next() {
    long all = 0;
    Target<T> best = targets.getFirst();
    for (Target<T> target : targets) {
      target.turn += target.weight;
      all += target.weight;
      best = target.turn > best.turn ? target : best;
    }
    best.turn -= all;
    return best;
  }

  /** Returns the number of calls in flight to each target. */
  public synchronized Map<T, Integer> underWay() {
    Map<T, Integer> all = new LinkedHashMap<>();
    targets.forEach(target -> all.put(target.value, target.inFlight));
    return all;
  }
}
