package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Overloaded;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionExpired;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.core.actor.PerSystem;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Describes why a request to a group failed. This node's members record here which voters they wait
 * for, so that a client can name them even if its request got no reply. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class GroupErrors {

  private static final PerSystem<GroupErrors> INSTANCE =
      new PerSystem<>(system -> new GroupErrors());

  /** The voters that each group without a quorum waits for. */
  public final Map<String, String> missing = new ConcurrentSkipListMap<>();

  private GroupErrors() {}

  public static GroupErrors get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Returns the reason in a reply that reports no success. */
  public static String reason(Reply reply) {
    return switch (reply) {
      case NotLeader(long id, var leader) ->
          leader.map(it -> "the leadership is moving to " + it).orElse("no leader is known");
      case Overloaded(long id, long entries, long bytes) ->
          entries + " entries wait for a majority";
      case SessionExpired(long id, long session) -> "session " + session + " has expired";
      case Unknown unknown -> unknown.reason();
      case Refused refused -> refused.reason();
      default -> "the group sent an unexpected " + reply.getClass().getSimpleName();
    };
  }

  /** Returns the reason, followed by the missing voters if this node's member waits for some. */
  public String explain(String group, String reason) {
    String voters = missing.get(group);
    return voters == null
        ? reason
        : "%s (group %s is waiting for %s)".formatted(reason, group, voters);
  }
}
