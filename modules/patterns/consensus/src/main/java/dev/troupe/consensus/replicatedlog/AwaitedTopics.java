package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * Reports to this node's member, and through it to the leader, which topics this node is waiting
 * for. See {@link StateMachine#announcesCommitsOnDemand}. A lost report delays a query by one
 * heartbeat at most, and is repeated with the next {@link #refresh}. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class AwaitedTopics {

  /** The topic that every commit touches. */
  public static final String ALL = "";

  /** Topics with more characters than this in total are reported as {@link #ALL}. */
  private static final int MAX_LENGTH = 2048;

  /** A set of bounded size. */
  private static final class Topics {
    private final TreeSet<String> names = new TreeSet<>();
    private int length;

    /** Returns whether the set has changed. */
    boolean add(String topic) {
      if (isAll() || !names.add(topic)) {
        return false;
      }
      length += topic.length();
      if (length > MAX_LENGTH) {
        names.clear();
        names.add(ALL);
      }
      return true;
    }

    boolean isAll() {
      return names.contains(ALL);
    }
  }

  private final NodeId self;
  private final Peers<Command> members;
  private Topics reported = new Topics();
  private Topics recent = new Topics();

  public AwaitedTopics(NodeContext node, String group) {
    this.self = node.id();
    this.members = node.discovery().peers(ReplicatedLog.key(group));
  }

  /** Awaits a topic until the second {@link #refresh} from now, so a repeated query is free. */
  public void add(String topic) {
    recent.add(topic);
    if (reported.add(topic)) {
      report();
    }
  }

  /**
   * Drops the topics that were not added since the last call. Call it about once a second.
   *
   * @param pending the topics of queries that are still waiting
   */
  public void refresh(Collection<String> pending) {
    boolean hadTopics = !reported.names.isEmpty();
    reported = recent;
    recent = new Topics();
    for (var topics = pending.iterator(); topics.hasNext() && !reported.isAll(); ) {
      reported.add(topics.next());
    }
    if (hadTopics || !reported.names.isEmpty()) {
      report();
    }
  }

  private void report() {
    members.tell(self, new Internal.AwaitTopics(List.copyOf(reported.names)));
  }
}
