package dev.troupe.core.live;

import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * Discovery through Pekko's cluster receptionist, with one service key per protocol and node.
 * Unreachable nodes stay resolved, because a message to them may still arrive. This also keeps
 * callers from mistaking the set of reachable nodes for the set of voters.
 */
public final class ClusterDiscovery implements Discovery {

  private static final PerSystem<Watchers> WATCHERS = new PerSystem<>(Watchers::new);

  private final ActorSystem<?> system;
  private final NodeId self;
  private final Watchers watchers;

  public ClusterDiscovery(ActorSystem<?> system, NodeId self) {
    this.system = system;
    this.self = self;
    this.watchers = WATCHERS.in(system);
  }

  /**
   * Registers each actor once. A restarted actor announces itself again, but is still registered.
   */
  @Override
  public <M> void announce(ProtocolKey<M> protocol, ActorRef<M> actor) {
    ServiceKey<M> key = serviceKey(protocol, self);
    String name = "announce-%s-%d".formatted(key.id(), actor.path().uid());
    if (watchers.announced.add(name)) {
      OwnThreads.start(system, name, announcement(key, actor, name));
    }
  }

  /**
   * Registers an actor, and registers it again if the registration is lost. Other nodes remove the
   * registrations of a node that they do not yet know as a member.
   */
  private <M> Behavior<Receptionist.Listing> announcement(
      ServiceKey<M> key, ActorRef<M> actor, String name) {
    return Behaviors.setup(
        context -> {
          var receptionist = system.receptionist();
          var registration = Receptionist.register(key, actor);
          context.watch(actor);
          Optional<NameGuard> guard =
              isOwnName(system, self) ? Optional.of(NameGuard.of(system)) : Optional.empty();
          Runnable register =
              () -> {
                if (!hasEnded(actor) && guard.map(NameGuard::mayServe).orElse(true)) {
                  receptionist.tell(registration);
                }
              };
          guard.ifPresentOrElse(it -> it.afterHold(register), register);
          receptionist.tell(Receptionist.subscribe(key, context.getSelf()));
          return Behaviors.receive(Receptionist.Listing.class)
              .onAnyMessage(
                  listing -> {
                    guard.ifPresent(it -> it.check(listing.getServiceInstances(key)));
                    if (!listing.getAllServiceInstances(key).contains(actor)) {
                      register.run();
                    }
                    return Behaviors.same();
                  })
              .onSignal(
                  Terminated.class,
                  ended -> {
                    watchers.announced.remove(name);
                    return Behaviors.stopped();
                  })
              .build();
        });
  }

  /**
   * Returns whether this is the name of the cluster member itself. Any other name may move, and be
   * on two members for a while. It loads no class of Pekko Cluster, which is optional.
   */
  private static boolean isOwnName(ActorSystem<?> system, NodeId name) {
    return system.classicSystem().settings().HasCluster() && name.name().equals(nameOf(system));
  }

  static String nameOf(ActorSystem<?> system) {
    String name = system.settings().config().getString("troupe.node-name");
    return name.isEmpty() ? system.address().getHost().orElse("") : name;
  }

  /** True before watchers are notified. A listing without the actor can overtake its Terminated. */
  @SuppressWarnings("deprecation") // deprecated in favor of death watch, which is too late here
  private static boolean hasEnded(ActorRef<?> local) {
    return Adapter.toClassic(local).isTerminated();
  }

  @Override
  public <M> Peers<M> peers(ProtocolKey<M> protocol) {
    Map<NodeId, Watcher<M>> known = new ConcurrentHashMap<>(); // read for every message sent
    return new Peers<>() {
      @Override
      public Optional<ActorRef<M>> find(NodeId node) {
        return watcher(node).newest;
      }

      @Override
      public CompletionStage<Optional<ActorRef<M>>> lookUp(NodeId node) {
        Watcher<M> watcher = watcher(node);
        return watcher.firstListing.thenApply(listed -> watcher.newest);
      }

      @Override
      public void tell(NodeId node, M message) {
        watcher(node).tell(message);
      }

      private Watcher<M> watcher(NodeId node) {
        return known.computeIfAbsent(node, peer -> watchers.of(protocol, peer));
      }
    };
  }

  private static <M> ServiceKey<M> serviceKey(ProtocolKey<M> protocol, NodeId node) {
    return ServiceKey.create(protocol.type(), protocol.name() + "@" + node);
  }

  /** One watcher per key and actor system, shared by all protocols. */
  private static final class Watchers {

    private final ActorSystem<?> system;
    private final Map<String, Watcher<?>> byKey = new ConcurrentHashMap<>();
    private final Set<String> announced = ConcurrentHashMap.newKeySet(); // never iterated

    private Watchers(ActorSystem<?> system) {
      this.system = system;
    }

    <M> Watcher<M> of(ProtocolKey<M> protocol, NodeId node) {
      ServiceKey<M> key = serviceKey(protocol, node);
      boolean isOwn = isOwnName(system, node);
      @SuppressWarnings(
          "unchecked") // the key's id includes the protocol, which determines the type
      var watcher = (Watcher<M>) byKey.computeIfAbsent(key.id(), id -> watch(key, isOwn));
      return watcher;
    }

    private <M> Watcher<M> watch(ServiceKey<M> key, boolean isOwn) {
      var watcher = new Watcher<M>(isOwn);
      var listener = OwnThreads.start(system, "find-" + key.id(), watcher.behavior(key));
      system.receptionist().tell(Receptionist.subscribe(key, listener));
      return watcher;
    }
  }

  /** Tracks the most recently announced actor of a key. */
  private static final class Watcher<M> {

    /** The first listing comes from this node's own receptionist, so few messages wait for it. */
    private static final int MAX_WAITING = 1_000;

    private final List<M> waiting = new ArrayList<>();
    private final CompletableFuture<Done> firstListing = new CompletableFuture<>();
    private volatile boolean isListed;
    private volatile Optional<ActorRef<M>> newest = Optional.empty();
    private Set<ActorRef<M>> known = Set.of();

    /** Whether the key has this member's name, which another member may be using by mistake. */
    private final boolean isOwn;

    Watcher(boolean isOwn) {
      this.isOwn = isOwn;
    }

    Behavior<Receptionist.Listing> behavior(ServiceKey<M> key) {
      return Behaviors.receiveMessage(
          listing -> {
            update(candidates(listing.getAllServiceInstances(key)));
            preferReachable(candidates(listing.getServiceInstances(key)));
            sendWaiting();
            firstListing.complete(Done.done());
            return Behaviors.same();
          });
    }

    void tell(M message) {
      if (isListed || !holdUntilListed(message)) {
        newest.ifPresent(actor -> actor.tell(message));
      }
    }

    /** Returns false if the first listing has arrived meanwhile. */
    private synchronized boolean holdUntilListed(M message) {
      if (!isListed && waiting.size() < MAX_WAITING) {
        waiting.add(message);
      }
      return !isListed;
    }

    /** Sets the flag last, so that no later message overtakes these. */
    private synchronized void sendWaiting() {
      newest.ifPresent(actor -> waiting.forEach(actor::tell));
      waiting.clear();
      isListed = true;
    }

    private Set<ActorRef<M>> candidates(Set<ActorRef<M>> listed) {
      if (!isOwn) {
        return listed;
      }
      var local = new LinkedHashSet<>(listed);
      local.removeIf(it -> it.path().address().hasGlobalScope());
      return local.isEmpty() ? listed : local;
    }

    /**
     * A node that joins finds the actors of two incarnations at once, if the address has changed.
     */
    private void preferReachable(Set<ActorRef<M>> reachable) {
      if (newest.isPresent() && !reachable.isEmpty() && !reachable.contains(newest.get())) {
        newest = reachable.stream().findFirst();
      }
    }

    /**
     * After a restart, the previous incarnation's actor stays listed until its member is removed.
     */
    private void update(Set<ActorRef<M>> listed) {
      var added = new LinkedHashSet<>(listed);
      added.removeAll(known);
      known = listed;
      if (!added.isEmpty()) {
        newest = Optional.of(added.iterator().next());
      } else if (newest.isPresent() && !listed.contains(newest.get())) {
        newest = listed.stream().findFirst();
      }
    }
  }
}
