package dev.troupe.replication.hints;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.hints.Hints.Command;
import dev.troupe.replication.hints.Hints.Figures;
import dev.troupe.replication.hints.Hints.HandedOver;
import dev.troupe.replication.hints.Hints.Kept;
import dev.troupe.replication.hints.Hints.LeftOver;
import dev.troupe.replication.hints.Hints.TargetFigures;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Ring;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Hinted handoff on one node. It has a child for each target, and routes commands to them. */
public final class HintsKeeper {

  private static final int MAX_AWAITED = 10_000;
  private static final Duration CHECK_RING = Duration.ofSeconds(1);

  private final NodeContext node;
  private final ActorContext<Command> context;
  private final HintsContext shared;
  private final Directory directory;
  private final HandoverCandidates candidates;

  /** The table at the last check. The directory replaces the instance at every change. */
  private SortedMap<Integer, Homes> seen;

  private SortedSet<NodeId> departed = new TreeSet<>();
  private final Peers<Command> others;
  private final ActorRef<Kept> standIns;

  /** The callbacks that wait for a stand-in, oldest first. The oldest is dropped at the limit. */
  private final SequencedMap<Long, Runnable> awaited = new LinkedHashMap<>();

  private long requests;
  private final SortedMap<NodeId, ActorRef<Target.Command>> targets = new TreeMap<>();

  /**
   * Creates the actor for a fixed ring. It registers under {@link Hints#KEY}. It stops if its disk
   * fails, and the node must then exit. Marks are repaired and cleared only if the actor is started
   * by {@link HintedStore}.
   */
  public static Behavior<Command> create(NodeContext node, HintsSettings settings, Ring ring) {
    return create(node, settings, ring, ring.directory());
  }

  /**
   * Creates the actor for a ring that may change.
   *
   * @param directory the current placement of partitions
   */
  public static Behavior<Command> create(
      NodeContext node, HintsSettings settings, Ring ring, Directory directory) {
    return create(
        new HintsContext(node, settings, ring, request -> {}, Plugins.DEFAULT), directory);
  }

  static Behavior<Command> create(HintsContext shared, Directory directory) {
    return Actors.withTimers(
        (context, timers) -> {
          var keeper = new HintsKeeper(shared, directory, context);
          keeper.checkRingIfChanged();
          timers.startTimerWithFixedDelay(new Hints.CheckRing(), CHECK_RING);
          shared.node().discovery().announce(Hints.KEY, context.getSelf());
          return Behaviors.receiveMessage(keeper::receive);
        });
  }

  private HintsKeeper(HintsContext shared, Directory directory, ActorContext<Command> context) {
    this.shared = shared;
    this.node = shared.node();
    this.directory = directory;
    this.candidates = new HandoverCandidates(node.id(), directory);
    this.context = context;
    this.others = node.discovery().peers(Hints.KEY);
    this.standIns = context.messageAdapter(Kept.class, kept -> new Hints.StandsIn(kept.request()));
  }

  private void checkRingIfChanged() {
    if (directory.table() != seen) {
      checkRing();
    }
  }

  /** Nodes that have left get a child too, which deletes the hints that remain for them. */
  private void checkRing() {
    seen = directory.table();
    var before = departed;
    departed = directory.departed();
    var all = directory.nodes(); // a copy
    all.addAll(departed);
    for (NodeId target : all) {
      if (!target.equals(node.id()) && !targets.containsKey(target)) {
        var child = TargetActor.create(shared, target);
        targets.put(target, Actors.spawnWatched(context, child, target.name()));
      }
    }
    for (NodeId target : targets.keySet()) {
      if (before.contains(target) != departed.contains(target)) {
        tell(target, new Target.Departed(departed.contains(target)));
      }
    }
  }

  private Behavior<Command> receive(Command command) {
    checkRingIfChanged();
    switch (command) {
      case Hints.Keep(var target, var key, var state, var kept) ->
          tell(target, new Target.Keep(new Hint(key, state, node.wall().now()), kept, kept));
      case Hints.StandIn(var standIn, var target, var key, var state, var kept) -> {
        awaited.put(++requests, kept);
        if (awaited.size() > MAX_AWAITED) {
          awaited.pollFirstEntry();
        }
        var hint = new Hint(key, state, node.wall().now());
        others.tell(standIn, new Hints.Take(requests, target, hint, standIns));
      }
      // A node can depart without a change of the table.
      case Hints.CheckRing check -> checkRing();
      case Hints.StandsIn(var request) ->
          Optional.ofNullable(awaited.remove(request)).ifPresent(Runnable::run);
      // No reply if there is no space: a mark is not a copy that the sender could rely on.
      case Hints.Take(var request, var target, var hint, var replyTo) ->
          tell(target, new Target.Keep(hint, () -> replyTo.tell(new Kept(request)), () -> {}));
      case Hints.Away(var peer) -> {
        candidates.away(peer);
        tell(peer, new Target.Away());
      }
      case Hints.Back(var peer) -> {
        candidates.back(peer);
        tell(peer, new Target.Back());
      }
      case Hints.GetLeftOver(var target, var replyTo) when !targets.containsKey(target) ->
          replyTo.tell(new LeftOver(target, List.of(), List.of())); // It is not a target.
      case Hints.GetLeftOver(var target, var replyTo) ->
          tell(target, new Target.GetLeftOver(replyTo));
      case Hints.GetFigures(var replyTo) ->
          this.<TargetFigures>gather(
              (target, answer) -> new Target.GetFigures(answer),
              TargetFigures::target,
              all -> replyTo.tell(new Figures(node.id(), all)));
      case Hints.HandOver(var replyTo) ->
          this.<Target.Left>gather(
              (target, answer) -> new Target.HandOver(candidates.of(target), answer),
              Target.Left::target,
              all -> replyTo.tell(new HandedOver(node.id(), left(all))));
    }
    return Behaviors.same();
  }

  private static long left(List<Target.Left> all) {
    return all.stream().mapToLong(Target.Left::hints).sum();
  }

  /** Drops the command if the target is this node or not in the ring. */
  private void tell(NodeId target, Target.Command command) {
    var child = targets.get(target);
    if (child != null) {
      child.tell(command);
    }
  }

  /** Asks all children, and passes on their replies in the order of the targets. */
  private <A> void gather(
      BiFunction<NodeId, ActorRef<A>, Target.Command> request,
      Function<A, NodeId> from,
      Consumer<List<A>> then) {
    SortedMap<NodeId, A> answers = new TreeMap<>();
    int wanted = targets.size();
    if (wanted == 0) {
      then.accept(List.of());
      return;
    }
    Behavior<A> gathering =
        Behaviors.receiveMessage(
            answer -> {
              answers.put(from.apply(answer), answer);
              if (answers.size() < wanted) {
                return Behaviors.same();
              }
              then.accept(answers.values().stream().toList());
              return Behaviors.stopped();
            });
    ActorRef<A> answer = context.spawnAnonymous(Actors.resuming(gathering));
    targets.forEach((target, child) -> child.tell(request.apply(target, answer)));
  }
}
