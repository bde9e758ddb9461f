package dev.troupe.coordination.fencing;

import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.coordination.fencing.Ledger.Answer;
import dev.troupe.coordination.fencing.Ledger.Change;
import dev.troupe.coordination.fencing.Ledger.Command;
import dev.troupe.coordination.fencing.Ledger.Fenced;
import dev.troupe.coordination.fencing.Ledger.Message;
import dev.troupe.coordination.fencing.Ledger.Submit;
import dev.troupe.coordination.fencing.Ledger.Unavailable;
import dev.troupe.coordination.fencing.Ledger.Unknown;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Forwards each {@link Ledger.Command} to the group once, for actors that do their own retries.
 * Other callers use the client of {@link Ledger#group}.
 *
 * @deprecated the ledger is a demo. Protect your own resource with {@link Fence} or {@link
 *     SqlFence}
 */
@Deprecated
public final class LedgerKeeper extends AbstractBehavior<Message> {

  private static final LedgerCodec FORM = new LedgerCodec();

  private final ActorRef<Request> group;

  /**
   * Creates this node's actor, which registers under {@link Ledger#KEY}.
   *
   * @param group forwards to the group {@link Ledger#GROUP}, and replies once to each request
   */
  public static Behavior<Command<?>> create(NodeContext node, ActorRef<Request> group) {
    return Behaviors.<Message>setup(
            context -> {
              node.discovery().announce(Ledger.KEY, context.getSelf().narrow());
              return new LedgerKeeper(context, group);
            })
        .narrow();
  }

  private LedgerKeeper(ActorContext<Message> context, ActorRef<Request> group) {
    super(context);
    this.group = group;
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Command.class, this::ask)
        .onSignal(ChildFailed.class, LedgerKeeper::fail)
        .onSignal(Terminated.class, answered -> this)
        .build();
  }

  private static Behavior<Message> fail(ChildFailed child) {
    throw new IllegalStateException("a reply of the ledger cannot be read", child.cause());
  }

  private Behavior<Message> ask(Command<?> command) {
    Behavior<Reply> receiver =
        Behaviors.receiveMessage(
            reply -> {
              answer(command.order(), reply).ifPresent(answer -> tell(command, answer));
              return Behaviors.stopped();
            });
    ActorRef<Reply> answers = getContext().spawnAnonymous(receiver);
    getContext().watch(answers);
    var bytes = new Bytes(FORM.bytes(command.order()));
    group.tell(
        command.order() instanceof Change<?>
            ? new Propose(Propose.NO_SESSION, 0, bytes, answers)
            : new ReplicatedLog.Read(0, ReadPolicy.LINEARIZABLE, bytes, answers));
    return this;
  }

  @SuppressWarnings("unchecked") // each request has replies of its own type
  private static <R extends Answer> void tell(Command<R> asker, Answer answer) {
    asker.replyTo().tell((R) answer);
  }

  /** A leader's request that fails gets no reply, because the leader retries it. */
  private static Optional<Answer> answer(Ledger.Order<?> order, Reply reply) {
    return switch (reply) {
      case Applied(long id, long index, Bytes result) ->
          Optional.of((Answer) FORM.message(result.array()));
      case Value(long id, long index, Bytes result) ->
          Optional.of((Answer) FORM.message(result.array()));
      case ReplicatedLog.Unknown(long id, String why) when order instanceof Submit ->
          Optional.of(new Unknown(why));
      default ->
          order instanceof Fenced<?>
              ? Optional.empty()
              : Optional.of(new Unavailable(GroupErrors.reason(reply)));
    };
  }
}
