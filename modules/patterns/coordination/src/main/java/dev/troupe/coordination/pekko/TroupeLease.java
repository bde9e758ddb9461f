package dev.troupe.coordination.pekko;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lock.Exclusive.Held;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.apache.pekko.pattern.Patterns;

/**
 * Implements Pekko's {@code Lease} for the split brain resolver's lease-majority strategy, Cluster
 * Singleton and Cluster Sharding. In their settings its name is {@code troupe.lease}. Acquiring
 * fails until {@link Coordination#start} has been called on the node.
 *
 * <p>Pekko only checks whether it holds the lease. A singleton that was paused may write after it
 * has lost the lease, so it should send {@link #token} with every write. An entity of Cluster
 * Sharding gets the lease of its shard from {@link #ofShard}.
 *
 * <p>For the split brain resolver, set {@code active-strategy = lease-majority} and {@code
 * lease-majority.lease-implementation = troupe.lease} in {@code
 * pekko.cluster.split-brain-resolver}. <b>Losing a majority of the voters then downs the whole
 * cluster</b>, because no side can acquire the lease. For example, if two of three voters fail in a
 * cluster of seven nodes, the five healthy nodes are downed, although {@code keep-majority} would
 * keep them. Use that strategy only if every node is a voter, or if the voters are in separate
 * failure zones and you accept the risk. A node that is not a voter logs a warning at startup.
 */
public final class TroupeLease extends Lease {

  private final LeaseSettings settings;
  private final ExtendedActorSystem system;
  private final CompletableFuture<LeaseActor.Handle> actor;

  /** Called by Pekko. */
  public TroupeLease(LeaseSettings settings, ExtendedActorSystem system) {
    this.settings = settings;
    this.system = system;

    this.actor =
        Coordination.of(Adapter.toTyped(system))
            .thenApply(coordination -> LeaseActor.start(name(settings), coordination, settings))
            .toCompletableFuture();
  }

  /**
   * Returns this node's lease for a singleton, to read its {@link #token}.
   *
   * @param name the name given to {@code SingletonActor.of}
   */
  public static TroupeLease ofSingleton(ActorSystem<?> system, String name) {
    return of(
        system,
        "%1$s-singleton-pekko://%1$s/system/singletonManager%2$s".formatted(system.name(), name));
  }

  /**
   * Returns this node's lease for a shard, to read its {@link #token}.
   *
   * @param type the name of the entity type key
   * @param shard the shard id from the type's message extractor
   */
  public static TroupeLease ofShard(ActorSystem<?> system, String type, String shard) {
    return of(system, "%s-shard-%s-%s".formatted(system.name(), type, shard));
  }

  private static TroupeLease of(ActorSystem<?> system, String lease) {
    String owner = system.address().hostPort(); // the owner name that Pekko uses
    return (TroupeLease) LeaseProvider.get(system).getLease(lease, "troupe.lease", owner);
  }

  @Override
  public LeaseSettings getSettings() {
    return settings;
  }

  @Override
  public CompletionStage<Boolean> acquire() {
    return acquire(lost -> {});
  }

  /**
   * Acquires the lease.
   *
   * @param lost is called with an empty value when the lease is lost
   */
  @Override
  public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> lost) {
    return withTimeout(actor.thenCompose(it -> it.acquire(lost)));
  }

  @Override
  public CompletionStage<Boolean> release() {
    return withTimeout(actor.thenCompose(LeaseActor.Handle::release));
  }

  /** Pekko creates one lease for each name and owner. */
  private static String name(LeaseSettings settings) {
    String name = settings.leaseName() + " " + settings.ownerName();
    return "lease-" + URLEncoder.encode(name, StandardCharsets.UTF_8);
  }

  private CompletionStage<Boolean> withTimeout(CompletableFuture<Boolean> answer) {
    Duration limit = settings.timeoutSettings().getOperationTimeout();
    String reason =
        "%s: the coordination group did not answer within %d ms (troupe.lease.lease-operation-timeout)"
            .formatted(settings.leaseName(), limit.toMillis());
    CompletionStage<Boolean> late =
        Patterns.after(
            limit, system, () -> CompletableFuture.failedFuture(new LeaseTimeoutException(reason)));
    return answer.applyToEither(late, Function.identity());
  }

  @Override
  public boolean checkLease() {
    return held().isPresent();
  }

  /**
   * Returns the fencing token, or nothing if this node does not hold the lease. Send it with every
   * write, to a resource that rejects lower tokens.
   */
  public OptionalLong token() {
    return held().map(held -> OptionalLong.of(held.token())).orElse(OptionalLong.empty());
  }

  private Optional<Held> held() {
    return actor.isDone() && !actor.isCompletedExceptionally()
        ? actor.join().held()
        : Optional.empty();
  }
}
