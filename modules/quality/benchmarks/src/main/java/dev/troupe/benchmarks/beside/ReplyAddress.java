package dev.troupe.benchmarks.beside;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A client's reusable reply address on a node, for one request at a time. Creating an address per
 * request would distort the measurement.
 */
final class ReplyAddress {

  private static final AtomicInteger ASKERS = new AtomicInteger();

  /** A reply address and its queue. */
  private record Mailbox(ActorRef<Object> address, BlockingQueue<Object> answers) {

    static Mailbox of(ActorSystem<?> system) {
      var answers = new ArrayBlockingQueue<>(1);
      var receiver =
          Behaviors.receiveMessage(
              answer -> {
                answers.offer(answer);
                return Behaviors.same();
              });
      String name = "asker-" + ASKERS.incrementAndGet();
      return new Mailbox(system.systemActorOf(receiver, name, Props.empty()), answers);
    }
  }

  private final ActorSystem<?> system;
  private Mailbox mailbox;

  ReplyAddress(ActorSystem<?> system) {
    this.system = system;
    this.mailbox = Mailbox.of(system);
  }

  /**
   * @throws TimeoutException if no reply arrives in time; a late reply is discarded
   */
  @SuppressWarnings("unchecked") // the reply address was handed out as an ActorRef<R>
  <Q, R> R ask(ActorRef<Q> target, Function<ActorRef<R>, Q> question) throws Exception {
    target.tell(question.apply(mailbox.address().narrow()));
    Object answer =
        mailbox.answers().poll(DistributedDataMain.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    if (answer == null) {
      mailbox = Mailbox.of(system);
      throw new TimeoutException(target + " did not answer");
    }
    return (R) answer;
  }
}
