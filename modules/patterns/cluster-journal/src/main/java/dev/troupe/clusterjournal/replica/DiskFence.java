package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.LostDisk;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.node.NodeId;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Keeps the disks that a forced new cluster has declared lost out of a group. Together they are
 * still a quorum of the old voters, so they could elect a second leader. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class DiskFence {

  public static final String EXCLUDED =
      "this node's disk was declared lost when a new cluster was forced, and may hold writes that the journal no longer has. Empty its folders before you restart it";

  private final int group;
  private final Placement placement;
  private volatile Layout own = Layout.NONE;

  public DiskFence(int group, Placement placement) {
    this.group = group;
    this.placement = placement;
  }

  /** Returns a member's layout with the lost disks that any node has reported, and uses it. */
  public Layout update(Layout known) {
    own = known.with(Layout.of(placement.layout().lostDisks().orElse(List.of())));
    return own;
  }

  /** Returns whether this member's own disk was declared lost. */
  public boolean excludes(Status status) {
    NodeId self = status.node();
    boolean hasRecordedDisk =
        status.last() > 0
            && status.members().isVoter(self)
            && status.missing().stream().noneMatch(it -> it.node().equals(self));
    return hasRecordedDisk && isLost(self, status.members().identities().getOrDefault(self, 0L));
  }

  private boolean isLost(NodeId node, long identity) {
    var disk = new LostDisk(group, node.name(), identity);
    return own.isLost(disk) || placement.layout().isLost(disk);
  }

  /** Returns a member that ignores the Raft messages of lost disks. */
  public Behavior<Command> around(Behavior<Command> member) {
    return Behaviors.intercept(Filter::new, member);
  }

  private final class Filter extends BehaviorInterceptor<Command, Command> {
    Filter() {
      super(Command.class);
    }

    @Override
    public Behavior<Command> aroundReceive(
        TypedActorContext<Command> context, Command message, ReceiveTarget<Command> member) {
      return message instanceof Letter letter && isLost(letter.from(), letter.identity())
          ? Behaviors.same()
          : member.apply(context, message);
    }
  }
}
