package dev.troupe.clusterjournal.failover;

import dev.troupe.clusterjournal.failover.DowningState.Suspicion;
import dev.troupe.clusterjournal.protocol.Admin.Down;
import dev.troupe.clusterjournal.protocol.Admin.Downed;
import dev.troupe.clusterjournal.protocol.Admin.ReadDowned;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.Bytes;
import dev.troupe.core.cluster.Lasting;
import dev.troupe.core.live.Exit;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.pekko.BrokenLink;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Runs on every node. It proposes the decisions of {@link DowningState} while this node leads the
 * first group, and passes committed decisions on to Pekko.
 */
final class Downer {

  static final Duration READ_INTERVAL = Duration.ofSeconds(1);

  private static final Duration OBSERVE_INTERVAL = Duration.ofMillis(100);
  private static final int GROUP = 0;

  sealed interface Message {}

  private enum Tick implements Message {
    OBSERVE,
    READ
  }

  /** A read has completed. It is empty if no majority replied. */
  private record Read(Optional<Downed> downed) implements Message {}

  /** A reply of this node's member of the group. */
  private record Replied(Reply reply) implements Message {}

  private record QuarantinedBy(long member) implements Message {}

  private final ActorContext<Message> context;
  private final NodeContext node;
  private final GroupRequests groups;
  private final DowningSettings settings;
  private final Cluster cluster;
  private final long self;
  private final Peers<ReplicatedLog.Command> peers;
  private final ActorRef<Reply> replies;
  private final DowningState state;
  private final SingletonCheck singletons;
  private final Lasting removalIsBlocked = new Lasting();
  private Downed downed = Downed.NONE;
  private boolean isReading;
  private Duration majoritySeenAt;
  private Duration nextProposalAt;
  private Optional<Long> quarantinedBy = Optional.empty();

  static Behavior<Message> create(
      NodeContext node, GroupRequests groups, DowningSettings settings) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Tick.OBSERVE, OBSERVE_INTERVAL);
          timers.startTimerWithFixedDelay(Tick.READ, READ_INTERVAL);
          return Behaviors.setup(
              context ->
                  Behaviors.receiveMessage(new Downer(context, node, groups, settings)::receive));
        });
  }

  private Downer(
      ActorContext<Message> context,
      NodeContext node,
      GroupRequests groups,
      DowningSettings settings) {
    this.context = context;
    this.node = node;
    this.groups = groups;
    this.settings = settings;
    this.cluster = Cluster.get(context.getSystem());
    this.self = cluster.selfUniqueAddress().longUid();
    this.peers = node.discovery().peers(ReplicatedLog.key(ClusterJournalSettings.group(GROUP)));
    this.replies = context.messageAdapter(Reply.class, Replied::new);
    this.state = new DowningState(self, settings, now());
    this.singletons = new SingletonCheck(context.getSystem(), node, now());
    this.majoritySeenAt = now();
    this.nextProposalAt = now();
    BrokenLink.onQuarantine(context, QuarantinedBy::new);
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Tick.OBSERVE -> {
        observe();
        peers.tell(node.id(), new GetStatus(0, replies));
        return exitReason()
            .map(reason -> Exit.<Message>because(context.getSystem(), node.trace(), reason))
            .orElseGet(Behaviors::same);
      }
      case Tick.READ -> {
        read();
        singletons.runIfDue(now());
      }
      case Read(var result) -> {
        isReading = false;
        result.ifPresent(this::committed);
      }
      case QuarantinedBy(long member) -> quarantinedBy = Optional.of(member);
      case Replied(Status status) when !status.members().all().isEmpty() -> decide(status);
      case Replied(Applied applied) -> {
        var answers = (Answers) Journal.CODEC.message(applied.result().array());
        committed((Downed) Journal.CODEC.message(answers.all().getFirst()));
      }
      case Replied(Refused no) when no.lasting() ->
          context
              .getLog()
              .error(
                  "No member can be downed: {}. Upgrade all journal nodes, and check troupe.replicated-log.max-feature-level",
                  no.reason());
      case Replied other -> {
        // The group has not started here, or the outcome is unknown and a read will show it.
      }
    }
    return Behaviors.same();
  }

  private void observe() {
    var live =
        members().stream()
            .filter(it -> it.status() != MemberStatus.down() && !isDowned(it))
            .sorted(Member.ageOrdering())
            .toList();
    var suspicions =
        BrokenLink.all(cluster)
            .map(it -> new Suspicion(it.observer().longUid(), it.subject().longUid()))
            .toList();
    var up = live.stream().filter(it -> it.status() == MemberStatus.up()).toList();
    state.observe(new DowningState.View(uids(live), uids(up), suspicions), now());
  }

  private String brokenLinksOf(UniqueAddress member) {
    return BrokenLink.all(cluster)
        .filter(it -> it.observer().equals(member) || it.subject().equals(member))
        .map(
            it ->
                it.observer().address().hostPort()
                    + " cannot reach "
                    + it.subject().address().hostPort())
        .reduce((all, next) -> all + ", " + next)
        .orElse("it was unreachable from another member");
  }

  private void read() {
    if (!isReading) {
      isReading = true;
      context.pipeToSelf(
          groups.read(GROUP, GroupRequests.LINEARIZABLE, new ReadDowned()),
          (result, failure) -> new Read(Optional.ofNullable((Downed) result)));
    }
  }

  private void decide(Status status) {
    var voters = new TreeMap<Long, NodeId>();
    for (NodeId voter : status.members().all()) {
      boolean hasVote = status.missing().stream().noneMatch(it -> it.node().equals(voter));
      if (status.members().isVoter(voter) && hasVote) {
        memberOf(voter).ifPresent(member -> voters.put(uid(member), voter));
      }
    }
    var quorum = status.members().committing(QuorumRule.MAJORITY);
    Predicate<List<Long>> isQuorum =
        kept ->
            quorum.isMetBy(
                new TreeSet<>(kept.stream().filter(voters::containsKey).map(voters::get).toList()));
    if (state.isDue()) {
      observe(); // This node may have been paused since it requested the status.
    }
    state.observeGroup(status.leader().isPresent(), isQuorum);
    if (status.role() == Role.LEADER && state.isDue()) {
      var responding =
          status.followers().stream()
              .filter(it -> it.roundTrip().isPresent())
              .flatMap(it -> memberOf(it.node()).stream())
              .toList();
      propose(state.decide(voters.keySet(), isQuorum, uids(responding)));
    }
  }

  /** The proposal goes only to the local member: another leader would not share this view. */
  private void propose(List<Long> victims) {
    if (!victims.isEmpty()
        && now().compareTo(nextProposalAt) >= 0
        && !downed.members().contains(self)) {
      nextProposalAt = now().plus(READ_INTERVAL);
      byte[] decision = Journal.CODEC.bytes(new Down(downed.revision(), victims));
      var command = new Bytes(Journal.CODEC.bytes(new Changes(List.of(decision))));
      peers.tell(node.id(), new Propose(Propose.NO_SESSION, 1, command, replies));
    }
  }

  private Optional<Member> memberOf(NodeId voter) {
    return peers
        .find(voter)
        .map(actor -> actor.path().address())
        .map(address -> address.hasLocalScope() ? cluster.selfAddress() : address)
        .flatMap(this::memberAt);
  }

  private Optional<Member> memberAt(Address address) {
    return members().stream().filter(it -> it.address().equals(address)).findFirst();
  }

  private void committed(Downed decisions) {
    majoritySeenAt = now();
    downed = decisions; // even with a lower revision, which a forced new cluster can have
    for (Member member : members()) {
      if (isDowned(member) && member.status() != MemberStatus.down()) {
        node.trace()
            .emit(
                "member-downed",
                "member",
                member.address(),
                "links",
                brokenLinksOf(member.uniqueAddress()));
        cluster.down(member.address());
      }
    }
  }

  /**
   * The journal's nodes find each other only as members. A restarted node cannot join until its
   * previous incarnation is removed, which any other unreachable member prevents. If the majority
   * depends on that node, only a new cluster can have one.
   */
  private Optional<String> exitReason() {
    List<Member> members = members();
    boolean isBlocked =
        removalIsBlocked.lasts(
            members.stream().anyMatch(it -> it.status() == MemberStatus.down()),
            settings.exitAfter(),
            now());
    if (now().minus(majoritySeenAt).compareTo(settings.exitAfter()) < 0) {
      return Optional.empty();
    }
    if (quarantinedBy.filter(uids(members)::contains).isPresent()) {
      return Optional.of("Another member has removed this node from the cluster");
    }
    return Optional.of("The journal has no majority, and this cluster cannot admit restarted nodes")
        .filter(any -> isBlocked);
  }

  private boolean isDowned(Member member) {
    return downed.members().contains(uid(member));
  }

  private List<Member> members() {
    return CollectionConverters.asJava(cluster.state().members().toList());
  }

  private static List<Long> uids(Collection<Member> members) {
    return members.stream().map(Downer::uid).toList();
  }

  private static long uid(Member member) {
    return member.uniqueAddress().longUid();
  }

  private Duration now() {
    return Duration.ofNanos(node.monotonic().nanos());
  }
}
