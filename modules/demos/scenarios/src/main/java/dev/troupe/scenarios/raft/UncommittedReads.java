package dev.troupe.scenarios.raft;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.node.registers.Register;
import dev.troupe.node.registers.Register.Put;
import dev.troupe.node.registers.RegisterCodec;
import dev.troupe.scenarios.stage.Children;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Exposes a value as soon as it is proposed, before it is committed. */
final class UncommittedReads extends BehaviorInterceptor<Request, Request> {

  private static final RegisterCodec FORM = new RegisterCodec();

  /** The proposals in flight, by key. The child actors that wait for replies change it too. */
  private final Map<String, String> written = new ConcurrentSkipListMap<>();

  UncommittedReads() {
    super(Request.class);
  }

  @Override
  public Behavior<Request> aroundReceive(
      TypedActorContext<Request> context, Request request, ReceiveTarget<Request> target) {
    if (request instanceof Read read) {
      var get = (Register.Get) FORM.message(read.query().array());
      var value = Optional.ofNullable(written.get(get.key()));
      if (value.isPresent()) {
        var result = new Bytes(FORM.bytes(new Register.Value(value)));
        read.replyTo().tell(new Value(read.id(), 0, result));
        return Behaviors.same();
      }
    }
    return target.apply(
        context, request instanceof Propose propose ? noted(context, propose) : request);
  }

  private Propose noted(TypedActorContext<Request> context, Propose propose) {
    if (!(FORM.message(propose.command().array()) instanceof Put put)) {
      return propose;
    }
    written.put(put.key(), put.value());
    Consumer<Reply> relay =
        reply -> {
          written.remove(put.key(), put.value());
          propose.replyTo().tell(reply);
        };
    var waiting = Children.onReply(context.asJava(), relay);
    return new Propose(propose.session(), propose.id(), propose.command(), waiting);
  }
}
