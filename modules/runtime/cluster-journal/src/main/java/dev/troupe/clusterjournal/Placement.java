package dev.troupe.clusterjournal;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps a changed list of {@code nodes} from bootstrapping a group a second time, which would make
 * its actors recover empty.
 *
 * <p>Every listed node runs a member of every group, even if only an idle one, so the group's log
 * and not the list decides where its replicas are. Before a node starts as an initial voter, it
 * asks the others. If one has a log of the group, that log names the voters. The voters of the
 * settings apply only once all other listed nodes have answered that they have none.
 */
final class Placement {

  private static final Duration TICK = Duration.ofMillis(200);
  private static final int TICKS_PER_WARNING = 150;

  /** An empty file. It says that this node has the group's log, so it need not ask. */
  private static final String MARKER = "member";

  sealed interface Message {}

  private record Tick() implements Message {}

  private record Replied(ReplicatedLog.Reply reply) implements Message {}

  private Placement() {}

  /** Returns whether the member can start at once, with the voters of the settings. */
  static boolean isSettled(NodeId self, ClusterJournalSettings settings, int group, Storage storage)
      throws IOException {
    List<NodeId> voters = settings.membersOf(group);
    return !voters.contains(self)
        || voters.size() == settings.nodes().size() // the voters ask each other when they bootstrap
        || storage.list().contains(MARKER);
  }

  static void markAsMember(Storage storage) throws IOException {
    if (!storage.list().contains(MARKER)) {
      storage.openForAppend(MARKER).close();
      storage.forceFolder();
    }
  }

  /** Asks the other nodes until the voters are known, passes them on, and stops. */
  static Behavior<Message> create(
      NodeContext node, ClusterJournalSettings settings, int group, Consumer<List<NodeId>> start) {
    String name = ClusterJournalSettings.group(group);
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  var peers = node.discovery().peers(ReplicatedLog.key(name));
                  var replies = context.messageAdapter(ReplicatedLog.Reply.class, Replied::new);
                  var silent = new TreeSet<>(settings.nodes());
                  settings.membersOf(group).forEach(silent::remove);
                  var ticks = new AtomicLong();
                  timers.startTimerWithFixedDelay(new Tick(), Duration.ZERO, TICK);
                  return Behaviors.receiveMessage(
                      message -> {
                        if (message instanceof Replied(Status status)) {
                          silent.remove(status.node());
                          if (status.last() > 0 || silent.isEmpty()) {
                            start.accept(
                                status.last() > 0
                                    ? status.members().voters()
                                    : settings.membersOf(group));
                            return Behaviors.stopped();
                          }
                        } else if (message instanceof Tick) {
                          settings.nodes().forEach(it -> peers.tell(it, new GetStatus(0, replies)));
                          if (ticks.incrementAndGet() % TICKS_PER_WARNING == 0) {
                            context
                                .getLog()
                                .warn(
                                    "{} cannot start here until {} have confirmed that they do not hold it. Start them with the same nodes and groups",
                                    name,
                                    silent);
                          }
                        }
                        return Behaviors.same();
                      });
                }));
  }
}
