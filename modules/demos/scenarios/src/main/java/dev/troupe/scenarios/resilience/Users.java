package dev.troupe.scenarios.resilience;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.waitinglist.RequestWaitingList;
import dev.troupe.scenarios.resilience.Service.Answer;
import dev.troupe.scenarios.resilience.Service.Request;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Calls the first service at a fixed rate, regardless of replies, with a timeout of one second. */
final class Users {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final int MAX = 1_000_000;

  /**
   * The load.
   *
   * @param perSecond the request rate
   * @param alone every nth call needs only the first service; 0 for none
   */
  record Wants(int perSecond, int alone) {}

  private enum Turn {
    NEXT
  }

  private Users() {}

  static Behavior<?> create(NodeContext node, Wants wants, ActorRef<Service.Message> first) {
    return Actors.<Turn>withTimers(
        (context, timers) -> {
          var system = context.getSystem();
          var asked = new RequestWaitingList<Answer>("first", MAX, system, node);
          var answers = Actors.spawnWatched(context, asked.receiver(), "answers");
          var turn = new int[1];
          timers.startTimerAtFixedRate(
              Turn.NEXT, Duration.ofSeconds(1).dividedBy(wants.perSecond()));
          return Behaviors.receiveMessage(
              next -> {
                boolean alone = wants.alone() > 0 && ++turn[0] % wants.alone() == 0;
                var deadline = Deadline.in(system, TIMEOUT);
                long begun = node.monotonic().nanos();
                asked
                    .ask(deadline, id -> first.tell(new Request(id, alone, deadline, answers)))
                    .whenComplete(
                        (answer, failure) ->
                            node.trace()
                                .emit(
                                    "called",
                                    "alone",
                                    alone ? 1 : 0,
                                    "ok",
                                    failure == null && answer.ok() ? 1 : 0,
                                    "took",
                                    TimeUnit.NANOSECONDS.toMicros(
                                        node.monotonic().nanos() - begun)));
                return Behaviors.same();
              });
        });
  }
}
