package dev.troupe.benchmarks.log;

import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.load.CountingMachine;
import dev.troupe.benchmarks.load.Nodes;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles;
import dev.troupe.node.Spawner;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Troupe: three production nodes in one cluster, each with one role that hosts a group. */
public final class Troupe implements Contestant {

  static final Factory FACTORY =
      new Factory(
          "Troupe",
          "three `Node`s of one cluster, Artery TCP and Jackson CBOR between them; `troupe.journal`, fsync `always`;"
              + " default settings; commands without a session",
          Troupe::new);

  private static final String GROUP = "benchmark";
  private static final List<String> IDS = List.of("n0", "n1", "n2");

  private static final Executor AFTER_BACKOFF =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final Nodes nodes;
  private final Map<String, ActorRef<ReplicatedLog.Command>> members = new ConcurrentHashMap<>();
  private final Map<Long, Answer> waiting = new ConcurrentHashMap<>();
  private final Map<String, ActorRef<Reply>> replyAddresses = new ConcurrentHashMap<>();
  private final AtomicReference<Status> leading = new AtomicReference<>();
  private final AtomicLong ids = new AtomicLong();
  private final ActorRef<Reply> replies;
  private volatile ActorRef<ReplicatedLog.Command> leader;

  private Troupe(Path folder) throws Exception {
    var roles = Roles.standard().with("replicated", (id, config) -> this::host);
    nodes = new Nodes(folder, IDS.size(), "replicated", roles, Map.of());
    String name = Wait.forValue("there is a leader", this::pollLeader).node().name();
    leader = members.get(name);
    replies = replyAddresses.get(name);
  }

  private void host(NodeContext node, Spawner spawner) {
    var voters = ConfigFactory.parseMap(Map.of("troupe.replicated-log.voters", IDS));
    var settings = ReplicatedLogSettings.from(voters.withFallback(ConfigFactory.load()), GROUP);
    String name = node.id().name();
    members.put(
        name,
        spawner.spawn(
            Replicator.create(node, GROUP, CountingMachine::new, settings), "replicated"));
    replyAddresses.put(name, spawner.spawn(Behaviors.receiveMessage(this::receive), "desk"));
  }

  private Behavior<Reply> receive(Reply reply) {
    switch (reply) {
      case Status status -> {
        if (status.role() == Role.LEADER && status.commit() > 0) {
          leading.set(status);
        }
      }
      case Applied applied -> answer(applied.id(), true);
      case Reply refusal -> {
        follow(refusal);
        // Back off, so that the group is not flooded during an election.
        AFTER_BACKOFF.execute(() -> answer(refusal.id(), false));
      }
    }
    return Behaviors.same();
  }

  private void answer(long id, boolean success) {
    Answer answer = waiting.remove(id);
    if (answer != null) {
      answer.committed(success);
    }
  }

  private void follow(Reply refusal) {
    if (refusal instanceof NotLeader(long id, Optional<NodeId> other)) {
      leader = members.get(other.map(NodeId::name).orElse(IDS.get((int) (id % IDS.size()))));
    }
  }

  private Optional<Status> pollLeader() {
    members.forEach((name, member) -> member.tell(new GetStatus(0, replyAddresses.get(name))));
    return Optional.ofNullable(leading.get());
  }

  @Override
  public void propose(byte[] command, Answer answer) {
    long id = ids.incrementAndGet();
    waiting.put(id, answer);
    leader.tell(new Propose(Propose.NO_SESSION, id, new Bytes(command), replies));
  }

  @Override
  public void close() {
    nodes.close();
  }
}
