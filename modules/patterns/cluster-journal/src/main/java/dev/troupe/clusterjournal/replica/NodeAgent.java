package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apiguardian.api.API;

/**
 * Represents this node to the others, whether or not their settings list it. It reports the groups
 * that its disk knows, collects their reports into the {@link Placement}, and runs the compactions
 * that they request.
 */
@API(status = API.Status.INTERNAL)
public final class NodeAgent {

  private static final ServiceKey<Message> KEY =
      ServiceKey.create(Message.class, "cluster-journal-agents");

  private static final Duration TICK = Duration.ofSeconds(1);

  /** A discovered agent may have crashed, so an unlisted one delays a bootstrap only this long. */
  private static final int TICKS_TO_REPORT = 3;

  /**
   * How long the extensions' members wait for the reports of a majority before they start anyway.
   */
  private static final int TICKS_TO_OPEN = 15;

  private static final int TICKS_PER_WARNING = 30;

  public sealed interface Message {}

  /** What one local replica knows. A node reports nothing until all of them have sent this. */
  public record Local(int group, Layout layout) implements Message {}

  /**
   * @param full whether its disk is nearly full
   * @param dormant the extensions' groups of which it runs a member only because they exist
   */
  public record Report(
      String node,
      ActorRef<Message> agent,
      Layout layout,
      boolean wantsReply,
      boolean full,
      boolean expectsRestore,
      List<String> dormant)
      implements Message, Wire {
    public Report {
      dormant = dormant == null ? List.of() : dormant; // absent from version 0.4
    }
  }

  /** Starts a {@link LocalCompaction}, or asks for the progress of the one with this number. */
  public record Compact(long request, List<Integer> groups, ActorRef<Progress> replyTo)
      implements Message, Wire {}

  /**
   * @param failure if present, the next {@link Compact} starts again
   */
  public record Progress(boolean isDone, Optional<String> failure) implements Wire {}

  public record Inspect(ActorRef<NodeInfo> replyTo) implements Message, Wire {}

  private record Discovered(Set<ActorRef<Message>> agents) implements Message {}

  private record Tick() implements Message {}

  private final ActorContext<Message> context;
  private final NodeId self;
  private final Placement placement;
  private final LocalCompaction compaction;
  private final LocalNode local;
  private final Set<Integer> hosted;
  private final ObjIntConsumer<ActorRef<Message>> host;
  private final Set<Integer> starting;

  /** The last report of each node. */
  private final SortedMap<String, Report> reports = new TreeMap<>();

  /** The discovered agents, each with the tick at which it was discovered. */
  private final SortedMap<ActorRef<Message>, Long> discovered = new TreeMap<>();

  private Layout own = Layout.NONE;
  private Layout all = Layout.NONE;
  private List<String> dormant = List.of();
  private long ticks;

  /**
   * @param hosted the groups of which this node runs a member
   * @param host starts a member of a further group
   */
  public NodeAgent(
      ActorContext<Message> context,
      NodeId self,
      List<Integer> hosted,
      ObjIntConsumer<ActorRef<Message>> host,
      Placement placement,
      LocalCompaction compaction,
      LocalNode local) {
    this.context = context;
    this.self = self;
    this.hosted = new TreeSet<>(hosted);
    this.host = host;
    this.starting = new TreeSet<>(hosted);
    this.placement = placement;
    this.compaction = compaction;
    this.local = local;
  }

  public Behavior<Message> start() {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), TICK);
          var listings =
              context.messageAdapter(
                  Receptionist.Listing.class, it -> new Discovered(it.getAllServiceInstances(KEY)));
          context.getSystem().receptionist().tell(Receptionist.subscribe(KEY, listings));
          return Behaviors.receiveMessage(this::receive);
        });
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Local(int group, var layout) -> {
        Layout before = own;
        own = own.with(layout);
        all = all.with(own);
        boolean isFirst = starting.remove(group);
        if (isFirst || !own.equals(before)) {
          discovered.keySet().forEach(agent -> report(agent, isFirst));
        }
      }
      case Report it -> {
        long theirs = it.layout().journal();
        if (own.journal() == 0 || theirs == 0 || theirs == own.journal()) { // not a foreign volume
          all = all.with(it.layout());
        }
        reports.put(it.node(), it);
        if (hosted.isEmpty() && theirs != 0 && theirs != all.journal()) {
          local.restores().sawOtherJournal();
        }
        if (it.wantsReply()) {
          report(it.agent(), false);
        }
      }
      case Discovered(var agents) -> discovered(new TreeSet<>(agents));
      case Compact it -> it.replyTo().tell(compaction.poll(it.request(), it.groups()));
      case Inspect(var replyTo) -> local.inspect(replyTo);
      case Tick tick -> tick();
    }
    boolean isComplete =
        discovered.entrySet().stream()
            .allMatch(it -> hasReported(it.getKey()) || ticks - it.getValue() > TICKS_TO_REPORT);
    var members =
        reports.values().stream().filter(it -> discovered.containsKey(it.agent())).toList();
    boolean expectsRestore =
        local.restores().isExpected() || members.stream().anyMatch(Report::expectsRestore);
    placement.update(
        new Placement.View(
            all,
            new TreeMap<>(reports),
            members.stream().map(Report::node).toList(),
            reports.values().stream().filter(Report::full).map(Report::node).toList(),
            isComplete,
            expectsRestore));
    local.restores().placementChanged();
    for (int group : placement.groupsOf(self)) {
      if (hosted.add(group)) {
        starting.add(group);
        host.accept(context.getSelf(), group);
      }
    }
    // A survey must find the members without a majority too, in order to force a new cluster.
    if (ticks >= TICKS_TO_OPEN
        || starting.isEmpty() && (placement.hasReportsOfMajority() || message instanceof Inspect)) {
      MovableGroups.get(context.getSystem()).open();
    }
    return Behaviors.same();
  }

  private boolean hasReported(ActorRef<Message> agent) {
    return reports.values().stream().anyMatch(it -> it.agent().equals(agent));
  }

  private void report(ActorRef<Message> to, boolean wantsReply) {
    if (starting.isEmpty()) {
      to.tell(
          new Report(
              self.name(),
              context.getSelf(),
              own,
              wantsReply,
              local.disk().isFull(),
              local.restores().isExpected(),
              dormant));
    }
  }

  private void discovered(SortedSet<ActorRef<Message>> agents) {
    if (!agents.contains(context.getSelf())) { // at first, or dropped before this node had joined
      context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
    }
    discovered.keySet().retainAll(agents);
    agents.removeAll(discovered.keySet());
    for (ActorRef<Message> agent : agents) {
      discovered.put(agent, ticks);
      report(agent, true);
    }
  }

  /** Reports can be lost, and one that a group is new must be recent. */
  private void tick() {
    local.disk().measureSoon();
    boolean isAnyFull =
        local.disk().isFull()
            || placement.clusterMembers().stream().anyMatch(it -> reports.get(it).full());
    local.restores().tick();
    local.keepExistingGroups(placement);
    List<String> before = dormant;
    dormant = MovableGroups.get(context.getSystem()).dormant();
    boolean awaitsRestore = placement.expectsRestore() && all.restored().isEmpty();
    boolean isRefreshDue = ++ticks % TICKS_PER_WARNING == 0;
    var unknown = hosted.stream().filter(group -> all.voters(group).isEmpty()).toList();
    discovered.keySet().stream()
        .filter(
            agent ->
                isRefreshDue
                    || !dormant.equals(before)
                    || isAnyFull
                    || awaitsRestore
                    || !unknown.isEmpty()
                    || !hasReported(agent))
        .forEach(agent -> report(agent, true));
    if (isRefreshDue) {
      unknown.forEach(
          group -> placement.bootstrapObstacle(group).ifPresent(context.getLog()::warn));
    }
  }
}
