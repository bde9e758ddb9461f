package dev.troupe.consensus.extension;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * The groups of the extensions that the cluster journal operates together with its own: it reports
 * them, changes their members, and remembers that they exist. Those are the groups on {@code
 * troupe.voters}, if the journal is on the same nodes. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class MovableGroups implements Extension {

  /** What the journal knows about the groups. Thread-safe. */
  public interface Directory {

    /** Returns whether the group is known never to have existed. */
    boolean isNew(String group);

    /** Returns the nodes to which the groups may have been moved. */
    List<NodeId> candidates();
  }

  private static final String JOURNAL = "troupe.cluster-journal";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final ExtensionId<MovableGroups> ID =
      new ExtensionId<>() {
        @Override
        public MovableGroups createExtension(ActorSystem<?> system) {
          return new MovableGroups(system);
        }
      };

  private final ActorSystem<?> system;
  private final Set<String> hosted = new ConcurrentSkipListSet<>();
  private final Set<String> existing = new ConcurrentSkipListSet<>();

  /** Empty until the journal has started, which may be after a group has. */
  private volatile Optional<Directory> directory = Optional.empty();

  private MovableGroups(ActorSystem<?> system) {
    this.system = system;
  }

  public static MovableGroups get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  public void use(Directory journal) {
    directory = Optional.of(journal);
  }

  /** Returns the groups of which this node runs a member, if only an idle one. */
  public List<String> hosted() {
    return List.copyOf(hosted);
  }

  /** Returns the groups in which this node's member has seen a committed entry. */
  public List<String> existing() {
    return List.copyOf(existing);
  }

  boolean includes(NodeContext node, String group) {
    Config config = system.settings().config();
    if (!config.hasPath(JOURNAL + ".class") || RaftGroup.hasOwnVoters(config, group)) {
      return false;
    }
    String name = config.getString(JOURNAL + ".node");
    List<String> nodes = config.getStringList(JOURNAL + ".nodes");
    return !nodes.isEmpty()
        && new TreeSet<>(nodes).equals(new TreeSet<>(config.getStringList("troupe.voters")))
        && node.id().name().equals(name.isEmpty() ? system.address().getHost().orElse("") : name);
  }

  List<NodeId> candidates() {
    return directory.map(Directory::candidates).orElse(List.of());
  }

  boolean isNew(String group) {
    return directory.filter(it -> it.isNew(group)).isPresent();
  }

  /** Notes that this node runs a member of the group. */
  void host(NodeContext node, String group) {
    hosted.add(group);
    system.systemActorOf(
        Behaviors.supervise(awaitCommit(node, group)).onFailure(SupervisorStrategy.resume()),
        "troupe-first-commit-" + group,
        Props.empty());
  }

  private Behavior<Object> awaitCommit(NodeContext node, String group) {
    var members = node.discovery().peers(ReplicatedLog.key(group));
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay("poll", POLL_INTERVAL);
          return Behaviors.receive(
              (context, message) -> {
                if (!(message instanceof Status status)) {
                  members.tell(node.id(), new GetStatus(0, context.getSelf().<Reply>narrow()));
                } else if (status.commit() > 0) {
                  existing.add(group);
                  return Behaviors.stopped();
                }
                return Behaviors.same();
              });
        });
  }
}
