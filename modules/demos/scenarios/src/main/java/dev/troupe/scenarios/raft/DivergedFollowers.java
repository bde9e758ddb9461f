package dev.troupe.scenarios.raft;

import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps a twin's leader from retrying an append at network speed.
 *
 * <p>Under an unsafe quorum rule, a follower can commit an entry that the next leader lacks. It
 * then rejects the same append indefinitely, with a hint past the rejected index, and the leader
 * answers each rejection at once. Dropping these rejections leaves the retry to the leader's timer.
 * The logs stay diverged either way. With majority quorums no such rejection occurs.
 */
final class DivergedFollowers extends BehaviorInterceptor<Command, Command> {

  DivergedFollowers() {
    super(Command.class);
  }

  @Override
  public Behavior<Command> aroundReceive(
      TypedActorContext<Command> context, Command command, ReceiveTarget<Command> target) {
    boolean conflictsWithCommittedEntry =
        command instanceof Letter letter
            && letter.message() instanceof AppendAnswer answer
            && !answer.accepted()
            && answer.hint() > answer.previous();
    return conflictsWithCommittedEntry ? Behaviors.same() : target.apply(context, command);
  }
}
