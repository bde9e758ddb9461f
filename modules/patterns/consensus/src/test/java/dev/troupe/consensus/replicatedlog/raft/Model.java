package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionExpired;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Taken;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A group without actors: minds, a network that loses, doubles and reorders, disks that take their
 * time, clients that repeat themselves. One seed, one run; thousands of runs a minute.
 */
final class Model {

  static final long MS = 1_000_000;

  private record Flying(NodeId to, Letter letter) {}

  private record Asked(Request request, long at, long mustSee) {}

  final SplittableRandom random;
  final Figure3 figure3 = new Figure3();
  final Map<NodeId, ModelMember> members = new TreeMap<>();
  final Map<String, Integer> reached = new TreeMap<>();
  private final List<Flying> flying = new ArrayList<>();
  private final TreeSet<String> cuts = new TreeSet<>();
  private long now;

  // Clients

  private final List<Long> sessions = new ArrayList<>();
  private final Map<Long, Asked> asked = new TreeMap<>();
  private final List<Propose> open = new ArrayList<>();
  final TreeMap<Long, Long> applied = new TreeMap<>();
  private final TreeMap<Long, Long> answeredIndexAt = new TreeMap<>();
  private final TreeSet<Long> opening = new TreeSet<>();
  private long ids;
  private long highestAnswered;

  Model(long seed, List<String> nodes, ReplicatedLogSettings settings) {
    random = new SplittableRandom(seed);
    for (String node : nodes) {
      var member = new ModelMember(node, settings, random.split());
      members.put(member.id, member);
      member.start(now, false);
    }
  }

  // Steps

  /** One step of whatever can happen. */
  void step(FaultProfile chances) {
    double dice = random.nextDouble();
    if (dice < 0.6) {
      deliver(chances);
    } else if (dice < 0.75) {
      store(anyone());
    } else if (dice < 0.85) {
      now += (long) (random.nextDouble() * 20 * MS);
      members.values().forEach(this::wake);
    } else if (dice < 0.93) {
      ask(random.nextInt(3) > 0 && !leaders().isEmpty() ? leaders().getLast() : anyone());
    } else if (random.nextDouble() < chances.faults()) {
      chances.strike(this);
    }
  }

  ModelMember anyone() {
    var all = new ArrayList<>(members.values());
    return all.get(random.nextInt(all.size()));
  }

  private void wake(ModelMember member) {
    if (member.isUp() && member.protocol.wakeAt() <= member.clock(now)) {
      member.protocol.wakeup(member.clock(now));
      settle(member);
    }
  }

  private void store(ModelMember member) {
    if (member.isUp() && member.isSaving() && random.nextBoolean()) {
      member.save(random.nextInt(8) > 0);
      settle(member);
    }
    if (member.isUp() && member.isWriting()) {
      member.store(1 + random.nextInt(4), now);
      settle(member);
    }
  }

  private void deliver(FaultProfile chances) {
    if (flying.isEmpty()) {
      return;
    }
    int which = random.nextDouble() < chances.reordering() ? random.nextInt(flying.size()) : 0;
    Flying next = flying.get(which);
    if (random.nextDouble() >= chances.duplication()) {
      flying.remove(which);
    }
    ModelMember to = members.get(next.to());
    boolean lost = random.nextDouble() < chances.loss();
    if (!lost && to != null && to.isUp() && !isCut(next.letter().from(), next.to())) {
      to.protocol.receive(next.letter(), to.clock(now));
      settle(to);
    }
  }

  /** Runs a member's effects, and checks the invariants. */
  private void settle(ModelMember member) {
    if (member.protocol.wantsFlush() && random.nextBoolean()) {
      member.protocol.flush(member.clock(now));
    }
    for (Effect effect : member.protocol.takeEffects()) {
      switch (effect) {
        case Effect.Persist(long number, Event event) -> member.write(number, event);
        case Effect.Load load -> throw new AssertionError("no log is retained: " + load);
        case Effect.Keep(Taken snapshot) -> member.keep(snapshot.whole());
        case Effect.Send(NodeId to, Letter letter) -> flying.add(new Flying(to, letter));
        case Effect.Answer(var to, Reply reply) -> hear(reply);
        case Effect.Tell tell -> {}
        case Effect.Warn warn -> {}
        case Effect.Report(String what, Object[] details) -> {
          reached.merge(what, 1, Integer::sum);
          assertThat(what).isNotIn("two-leaders-in-one-term", "follower-lost-entries");
        }
      }
    }
    figure3.check(member.protocol);
  }

  // Clients

  private void ask(ModelMember member) {
    if (!member.isUp()) {
      return;
    }
    switch (random.nextInt(10)) {
      case 0 -> {
        opening.add(++ids);
        request(member, new OpenSession(ids, null));
      }
      case 1, 2 -> read(member);
      case 3, 4 -> {
        if (!open.isEmpty()) { // a retry: of what was answered as well
          request(member, open.get(random.nextInt(open.size())));
        }
      }
      default -> propose(member);
    }
  }

  private void propose(ModelMember member) {
    if (!sessions.isEmpty()) {
      long session = sessions.get(random.nextInt(sessions.size()));
      var command = new Propose(session, ++ids, Bytes.of("w" + ids), null);
      open.add(command);
      request(member, command);
    }
  }

  private void read(ModelMember member) {
    long bound = 120 * MS;
    var policy =
        switch (random.nextInt(4)) {
          case 0 -> ReadPolicy.LEASE;
          case 1 -> ReadPolicy.bounded(Duration.ofNanos(bound));
          case 2 -> ReadPolicy.LOCAL;
          default -> ReadPolicy.LINEARIZABLE;
        };
    long mustSee =
        switch (policy.level()) {
          case LOCAL -> 0;
          case BOUNDED -> {
            var before = answeredIndexAt.floorEntry(now - bound);
            yield before == null ? 0 : before.getValue();
          }
          case LEASE, LINEARIZABLE -> highestAnswered;
        };
    var read = new Read(++ids, policy, Bytes.NONE, null);
    asked.put(read.id(), new Asked(read, now, mustSee));
    request(member, read);
  }

  void request(ModelMember member, Request request) {
    member.protocol.request(request, member.clock(now));
    settle(member);
  }

  private void hear(Reply reply) {
    switch (reply) {
      case SessionOpened(long id, long session) -> {
        if (opening.remove(id)) {
          sessions.add(session);
        }
      }
      case Applied(long id, long index, Bytes result) -> {
        Long first = applied.putIfAbsent(id, index);
        assertThat(first == null || first == index)
            .as("a repetition of %d gets the first answer, %d, not %d", id, first, index)
            .isTrue();
        highestAnswered = Math.max(highestAnswered, index);
        answeredIndexAt.put(now, highestAnswered);
      }
      case Value(long id, long index, Bytes result) -> {
        Asked read = asked.remove(id);
        assertThat(index)
            .as("what %s sees, asked at %d, answered at %d", read.request(), read.at(), now)
            .isGreaterThanOrEqualTo(read.mustSee());
        reached.merge("read " + ((Read) read.request()).policy().level(), 1, Integer::sum);
      }
      case SessionExpired expired -> reached.merge("session expired", 1, Integer::sum);
      case Refused refused -> reached.merge("refused", 1, Integer::sum);
      default -> reached.merge(reply.getClass().getSimpleName(), 1, Integer::sum);
    }
  }

  // Faults

  /**
   * Loses one disk at a time, and only after the group has re-admitted the last one. During
   * bootstrap it loses at most one.
   */
  void loseDisk(ModelMember member) {
    boolean blank =
        !reached.containsKey("blank disk lost")
            && members.values().stream().allMatch(m -> m.protocol.server().isBlank());
    if (blank || !leaders().isEmpty() && isWhole(leader().protocol.server())) {
      member.loseDisk();
      reached.merge(blank ? "blank disk lost" : "disk lost", 1, Integer::sum);
    }
  }

  private boolean isWhole(Server server) {
    Members now = server.members();
    return now.voters().size() >= 3
        && !now.isJoint()
        && server.commit() >= server.log.membersIndex()
        && server.log.term(server.commit()) == server.term()
        && now.voters().stream().allMatch(voter -> has(voter, now));
  }

  /** Whether the node has the journal that the group knows, if it knows any. */
  boolean has(NodeId node, Members now) {
    Long identity = now.identities().get(node);
    return identity == null || members.get(node).hasJournal(identity);
  }

  void crash(ModelMember member) {
    if (member.isUp()) {
      member.crash();
      reached.merge("crash", 1, Integer::sum);
    }
  }

  void restart(ModelMember member) {
    if (!member.isUp()) {
      member.start(now, random.nextInt(4) == 0);
      settle(member);
    }
  }

  void cut(NodeId from, NodeId to) {
    cuts.add(from + ">" + to);
  }

  void isolate(ModelMember one) {
    for (NodeId other : members.keySet()) {
      cut(one.id, other);
      cut(other, one.id);
    }
  }

  void healAll() {
    cuts.clear();
  }

  private boolean isCut(NodeId from, NodeId to) {
    return cuts.contains(from + ">" + to);
  }

  /** Pauses the member. It receives no message until it resumes. */
  void timePasses(Duration time) {
    now += time.toNanos();
  }

  void changeMembers(List<NodeId> voters, List<NodeId> learners) {
    leaders().forEach(l -> request(l, new ChangeMembers(++ids, voters, learners, null)));
  }

  /** Changes the quorum rule and the session limit for all members at once. */
  void changeRules() {
    QuorumRule quorum =
        random.nextBoolean() ? QuorumRule.MAJORITY : QuorumRule.flexible(1 + random.nextInt(3));
    var rules =
        new Rules(Optional.of((NamedRule) quorum), 4 + random.nextInt(8), 8, new TreeMap<>());
    leaders().forEach(l -> request(l, new ChangeRules(++ids, rules, null)));
    reached.merge("rules asked for", 1, Integer::sum);
  }

  void transfer(ModelMember to) {
    leaders().forEach(l -> request(l, new TransferLeadership(++ids, to.id, null)));
  }

  List<ModelMember> leaders() {
    return members.values().stream()
        .filter(m -> m.isUp() && m.protocol.role().name() == Role.LEADER)
        .toList();
  }

  // The end

  /**
   * After all faults are healed, every member has applied each acknowledged command exactly once.
   */
  void calm(Duration atMost) {
    healAll();
    members.values().forEach(this::restart);
    long end = now + atMost.toNanos();
    while (now < end && !isSettled()) {
      now += MS;
      for (int i = flying.size(); i > 0; i--) {
        deliver(FaultProfile.NONE);
      }
      members.values().forEach(this::storeAll);
      members.values().forEach(this::wake);
      if (random.nextInt(20) == 0) {
        leaders().forEach(this::propose);
      }
    }
    assertThat(isSettled())
        .as("a leader, and all members at its commit index: %s", statuses())
        .isTrue();
    var words = leader().words.words();
    assertThat(words).as("no command is applied twice").doesNotHaveDuplicates();
    applied.keySet().forEach(id -> assertThat(words).contains("w" + id));
  }

  private void storeAll(ModelMember member) {
    if (member.isSaving()) {
      member.save(true);
    }
    member.store(Integer.MAX_VALUE, now);
    member.protocol.flush(member.clock(now));
    settle(member);
  }

  private List<String> statuses() {
    return members.values().stream()
        .map(m -> m.protocol.status(0, m.clock(now)).toString() + "\n")
        .toList();
  }

  private ModelMember leader() {
    return leaders().stream()
        .max((a, b) -> Long.compare(a.protocol.server().term(), b.protocol.server().term()))
        .orElseThrow();
  }

  private boolean isSettled() {
    if (leaders().isEmpty()) {
      return false;
    }
    Server server = leader().protocol.server();
    return server.commit() == server.log.lastIndex()
        && server.log.lastTerm() == server.term()
        && server.commit() >= highestAnswered
        && members.values().stream()
            .filter(m -> server.members().contains(m.id))
            .allMatch(m -> m.protocol.server().commit() == server.commit());
  }
}
