package dev.troupe.clusterjournal.client;

import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.core.actor.Actors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * The claims of this node's actors. An actor claims its persistence id when it recovers, before it
 * reads anything, which fences every earlier writer. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Claims {

  /**
   * Passes through the mailbox of each plugin, behind the requests that are waiting there, and then
   * runs its action.
   */
  public record Drain(List<ActorRef> plugins, Runnable then)
      implements NoSerializationVerificationNeeded {

    public void forward() {
      if (plugins.isEmpty()) {
        then.run();
      } else {
        var rest = new Drain(plugins.subList(1, plugins.size()), then);
        plugins.getFirst().tell(rest, ActorRef.noSender());
      }
    }
  }

  private record Watch(ActorRef actor) implements NoSerializationVerificationNeeded {}

  private final ActorClaim.Groups groups;
  private final org.apache.pekko.actor.typed.ActorRef<Watch> watcher;
  private final Set<ActorRef> plugins = new TreeSet<>();
  private final Map<ActorRef, List<ActorClaim>> byActor = new TreeMap<>();

  /** Newest last. */
  private final Map<String, List<ActorClaim>> byId = new TreeMap<>();

  public Claims(ActorSystem<?> system, ActorClaim.Groups groups) {
    this.groups = groups;
    this.watcher = Actors.start(system, "claims", watching());
  }

  private Behavior<Watch> watching() {
    return Behaviors.receive(
        (context, watch) -> {
          context.watch(Adapter.toTyped(watch.actor()));
          return Behaviors.same();
        },
        (context, signal) -> {
          if (signal instanceof Terminated terminated) {
            stopped(Adapter.toClassic(terminated.getRef()));
          }
          return Behaviors.same();
        });
  }

  /** Registers a plugin actor, which must call {@link Drain#forward} on each drain it receives. */
  public synchronized void register(ActorRef plugin) {
    plugins.add(plugin);
  }

  public synchronized void unregister(ActorRef plugin) {
    plugins.remove(plugin);
  }

  private synchronized void stopped(ActorRef actor) {
    List<ActorClaim> claims = byActor.getOrDefault(actor, List.of());
    claims.forEach(ActorClaim::actorStopped);
    afterRequestsOf(claims).thenRun(() -> release(actor));
  }

  /** Completes once the requests that these actors have sent to the plugins have an outcome. */
  private CompletableFuture<Void> afterRequestsOf(List<ActorClaim> claims) {
    if (claims.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    var drained = new CompletableFuture<Void>();
    new Drain(List.copyOf(plugins), () -> drained.complete(null)).forward();
    CompletableFuture<Void> all = drained;
    for (ActorClaim claim : claims) {
      all = all.thenCompose(any -> claim.completed());
    }
    return all;
  }

  private synchronized void release(ActorRef actor) {
    for (ActorClaim claim : byActor.getOrDefault(actor, List.of())) {
      byId.get(claim.id()).remove(claim);
      byId.remove(claim.id(), List.of());
    }
    byActor.remove(actor);
  }

  public CompletionStage<Claimed> beforeSnapshot(String id, ActorRef actor) {
    return recovering(id, actor).beforeSnapshot();
  }

  public CompletionStage<Claimed> beforeEvents(String id, ActorRef actor) {
    return recovering(id, actor).beforeEvents();
  }

  private synchronized ActorClaim recovering(String id, ActorRef actor) {
    var claims = byId.computeIfAbsent(id, any -> new ArrayList<>(1));
    ActorClaim claim = own(id, actor).orElse(null);
    if (claim == null) {
      // Pekko expects a recovery to see what the id's previous actor on this node has sent.
      claim = new ActorClaim(id, groups, afterRequestsOf(claims));
      byActor.computeIfAbsent(actor, any -> new ArrayList<>(1)).add(claim);
      watcher.tell(new Watch(actor));
    }
    claims.remove(claim);
    claims.add(claim);
    return claim;
  }

  /** Returns the claim that this actor has made when it recovered. */
  public synchronized Optional<ActorClaim> own(String id, ActorRef actor) {
    return byActor.getOrDefault(actor, List.of()).stream()
        .filter(claim -> claim.id().equals(id))
        .findFirst();
  }

  /**
   * Returns the claim that applies to an actor's request. A persistent actor always has its own. A
   * tool that talks to the plugins without recovering shares the newest claim of this node, if any.
   */
  public synchronized Optional<ActorClaim> find(String id, ActorRef actor) {
    return own(id, actor).or(() -> Optional.ofNullable(byId.get(id)).map(List::getLast));
  }

  /** Returns a log index of this group that no claim of the id on this node is newer than. */
  public synchronized OptionalLong index(String id, int group) {
    var indexes =
        byId.getOrDefault(id, List.of()).stream()
            .mapToLong(claim -> claim.index(group))
            .summaryStatistics();
    return indexes.getCount() == 0 || indexes.getMin() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(indexes.getMax());
  }
}
