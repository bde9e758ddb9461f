package dev.troupe.clusterjournal.client;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.RefusedException;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.replicatedlog.LeaderTracker;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Sends this node's requests to one group. It tracks the leader and retries until it gets a reply,
 * so every request must be idempotent.
 */
@API(status = API.Status.INTERNAL)
public final class GroupClient {

  public sealed interface Message {}

  /**
   * A request.
   *
   * @param after {@link #CHANGE} for a write. For a read, as in {@link GroupRequests#read}
   * @param bytes evaluated again for each attempt
   * @param answer completed with the state machine's reply, or with a failure after the timeout
   */
  public record Ask(long after, Supplier<Bytes> bytes, CompletableFuture<Object> answer)
      implements Message {

    public static final long CHANGE = -1;

    boolean isRead() {
      return after != CHANGE;
    }

    /** Returns whether any member that has applied enough can answer without the leader. */
    boolean allowsAnyMember() {
      return isRead() && after != GroupRequests.LINEARIZABLE;
    }
  }

  private record Answered(Reply reply) implements Message {}

  private record Retry(long id) implements Message {}

  /** Looks for a new leader while a request is unanswered. */
  private record CheckLeader() implements Message {}

  /**
   * @param target the target of the last attempt
   * @param sentAt the time of that attempt
   */
  private record Pending(Ask ask, long until, Optional<NodeId> target, long sentAt) {}

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration SEARCH_EVERY = Duration.ofMillis(200);

  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final Placement placement;
  private final int group;

  /** The nodes of the settings, the recorded voters, and any other that was reported to lead. */
  private final SortedSet<NodeId> candidates;

  /** Whether this node has a replica: by the settings at first, then by what a leader reports. */
  private boolean isMember;

  private final Peers<Command> peers;
  private final ActorRef<Reply> replies;
  private final TimerScheduler<Message> timers;
  private final GroupErrors errors;
  private final Map<Long, Pending> pending = new TreeMap<>();
  private long lastId;

  private final LeaderTracker<NodeId> tracker = new LeaderTracker<>(SEARCH_EVERY, this::witnesses);

  private String lastStatus = "no leader was found";

  public static Behavior<Message> create(
      NodeContext node, ClusterJournalSettings settings, Placement placement, int group) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    Behaviors.receiveMessage(
                        new GroupClient(node, settings, placement, group, context, timers)
                            ::receive)));
  }

  private GroupClient(
      NodeContext node,
      ClusterJournalSettings settings,
      Placement placement,
      int group,
      ActorContext<Message> context,
      TimerScheduler<Message> timers) {
    this.replies = context.messageAdapter(Reply.class, Answered::new);
    this.node = node;
    this.settings = settings;
    this.placement = placement;
    this.group = group;
    this.candidates = new TreeSet<>(settings.nodes());
    this.isMember = settings.membersOf(group).contains(node.id());
    tracker.presume(Optional.of(node.id()).filter(any -> isMember));
    this.peers = node.discovery().peers(ReplicatedLog.key(ClusterJournalSettings.group(group)));
    this.timers = timers;
    this.errors = GroupErrors.get(context.getSystem());
    candidates.forEach(peers::find); // starts discovery, so that the first request is not lost
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Ask ask -> begin(measured(ask), node.monotonic().nanos() + settings.timeout().toNanos());
      case Answered(Status status) -> observed(status);
      case Answered(Reply reply) when pending.containsKey(reply.id()) -> answered(reply);
      case Answered late -> {
        // The request was retried, and another attempt was answered first.
      }
      case CheckLeader check -> {
        if (!overdue().isEmpty()) {
          search();
        }
        checkLeaderLater();
      }
      case Retry(long id) -> {
        pending.get(id).target().ifPresent(tracker::suspect);
        send(id, tracker.leader());
      }
    }
    return Behaviors.same();
  }

  private Ask measured(Ask ask) {
    long start = node.monotonic().nanos();
    ask.answer().whenComplete((answer, failure) -> measure(ask, failure, start));
    return ask;
  }

  private void measure(Ask ask, Throwable failure, long start) {
    String name = ClusterJournalSettings.group(group);
    String type = ask.isRead() ? "Read" : "Write";
    boolean refused = failure instanceof IllegalArgumentException;
    String end = failure == null ? "Answered" : refused ? "Refused" : "Unknown";
    double took = (node.monotonic().nanos() - start) / 1e9;
    node.trace()
        .measure("group-request", "group", name, "request", type, "outcome", end, "seconds", took);
  }

  private void begin(Ask ask, long until) {
    pending.put(++lastId, new Pending(ask, until, Optional.empty(), 0));
    boolean needsNoLeader =
        ask.after() == GroupRequests.LINEARIZABLE || ask.after() == GroupRequests.STALE;
    // Only the first attempt goes to the local member, which may be far behind.
    send(
        lastId,
        needsNoLeader && isMember && !wasRemoved() ? Optional.of(node.id()) : tracker.leader());
  }

  /** A removed member is not notified, and would delay each read until its retry. */
  private boolean wasRemoved() {
    var voters = placement.layout().voters(group);
    return voters.filter(it -> !it.isEmpty() && !it.contains(node.id().name())).isPresent();
  }

  /** Retries as a linearizable read, under a new id so that a late stale reply is ignored. */
  private void retryLinearizably(long id) {
    Pending asked = pending.get(id);
    begin(new Ask(GroupRequests.LINEARIZABLE, asked.ask().bytes(), end(id)), asked.until());
  }

  private void send(long id, Optional<NodeId> target) {
    Pending asked = pending.get(id);
    if (node.monotonic().nanos() > asked.until()) {
      end(id)
          .completeExceptionally(
              new IllegalStateException(
                  "no majority of the group replied within %d ms%s. Last status: %s. %s"
                      .formatted(
                          settings.timeout().toMillis(),
                          asked.ask().isRead()
                              ? ""
                              : ", so a write may or may not have been applied",
                          errors.explain(ClusterJournalSettings.group(group), lastStatus),
                          placement.bootstrapObstacle(group).orElse(""))));
      return;
    }
    Bytes bytes = asked.ask().bytes().get();
    var request =
        asked.ask().isRead()
            ? new Read(
                id,
                asked.ask().allowsAnyMember() ? ReadPolicy.LOCAL : ReadPolicy.LINEARIZABLE,
                bytes,
                replies)
            : new Propose(Propose.NO_SESSION, id, bytes, replies);
    pending.put(id, new Pending(asked.ask(), asked.until(), target, node.monotonic().nanos()));
    var member = target.flatMap(peers::find);
    member.ifPresentOrElse(it -> it.tell(request), this::search);
    timers.startSingleTimer(
        id, new Retry(id), member.isPresent() ? settings.retryInterval() : PAUSE);
    checkLeaderLater();
  }

  private void checkLeaderLater() {
    if (!pending.isEmpty() && !timers.isTimerActive(new CheckLeader())) {
      timers.startSingleTimer(new CheckLeader(), SEARCH_EVERY);
    }
  }

  /** Returns the requests whose last attempt has been unanswered for longer than is usual. */
  private List<Long> overdue() {
    long before = node.monotonic().nanos() - SEARCH_EVERY.toNanos();
    return pending.keySet().stream().filter(id -> pending.get(id).sentAt() <= before).toList();
  }

  /** Asks all nodes for the leader at once. In turn, each dead node would cost a timeout. */
  private void search() {
    tracker
        .search(node.monotonic().nanos())
        .forEach(it -> peers.tell(it, new GetStatus(0, replies)));
  }

  private SortedSet<NodeId> witnesses() {
    candidates.addAll(placement.voters(group));
    return candidates;
  }

  private void observed(Status status) {
    status.leader().ifPresent(candidates::add);
    if (status.role() == Role.LEADER) {
      isMember = status.members().contains(node.id());
      if (tracker.confirm(status.node(), status.term())) { // the previous leader may never reply
        overdue().stream()
            .filter(id -> !pending.get(id).target().equals(tracker.leader()))
            .forEach(id -> send(id, tracker.leader()));
      }
    }
  }

  private void answered(Reply reply) {
    switch (reply) {
      case Applied(long id, long index, Bytes result) -> answer(id, result);
      case Value(long id, long index, Bytes result) when isEnough(id, index) -> answer(id, result);
      case Value tooOld -> retryLinearizably(tooOld.id());
      case ReplicatedLog.Refused no when pending.get(no.id()).ask().allowsAnyMember() ->
          retryLinearizably(no.id());
      case ReplicatedLog.Refused no when no.lasting() && Code.of(no.why()) != Code.DAMAGED ->
          end(no.id()).completeExceptionally(new RefusedException(Code.of(no.why()), no.why()));
      case NotLeader(long id, var other)
          when other.isPresent() && !other.equals(pending.get(id).target()) -> {
        tracker.presume(other);
        send(id, tracker.leader());
      }
      default -> {
        lastStatus = GroupErrors.reason(reply);
        timers.startSingleTimer(reply.id(), new Retry(reply.id()), PAUSE);
      }
    }
  }

  private boolean isEnough(long id, long index) {
    Ask ask = pending.get(id).ask();
    return !ask.allowsAnyMember() || index >= ask.after();
  }

  private void answer(long id, Bytes result) {
    end(id).complete(Journal.CODEC.message(result.array()));
  }

  private CompletableFuture<Object> end(long id) {
    timers.cancel(id);
    return pending.remove(id).ask().answer();
  }
}
