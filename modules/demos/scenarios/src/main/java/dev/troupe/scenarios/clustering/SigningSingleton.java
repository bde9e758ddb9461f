package dev.troupe.scenarios.clustering;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/**
 * A Cluster Singleton that signs about eight times per second: it checks its token, and then has a
 * separate actor write the signature. As with a database driver, a write in flight completes even
 * if the singleton has stopped.
 */
final class SigningSingleton {

  /** The singleton's name, which is also the group name in the trace. */
  static final String NAME = "clerk";

  private static final Duration WRITES = Duration.ofMillis(100);
  private static final Duration RESTS = Duration.ofMillis(100);

  /** The singleton's authority to sign. */
  @FunctionalInterface
  interface Right {

    /** Returns the current token, or empty if it may not sign now. */
    OptionalLong token() throws SQLException;
  }

  private sealed interface Message {}

  private record Begin() implements Message {}

  /** A request to the writer. */
  private record Sign(long token, ActorRef<Message> then) {}

  private record Write(Sign sign) {}

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final NodeContext node;
  private final ActorRef<Object> writer;
  private final Right right;
  private long tenure;

  /**
   * @param right creates the authority of each new singleton instance
   */
  static void start(
      ActorContext<?> context, NodeContext node, SignatureTable register, Supplier<Right> right) {
    var writing = Behaviors.withTimers(timers -> writing(node, register, timers));
    var supervised = Behaviors.supervise(writing).onFailure(SupervisorStrategy.restart());
    var writer =
        context.getSystem().systemActorOf(supervised, "signatures", DispatcherSelector.blocking());
    Behavior<Message> clerk =
        Actors.withTimers(
            (own, timers) -> {
              timers.startSingleTimer(new Begin(), RESTS);
              var it = new SigningSingleton(own, timers, node, writer, right.get());
              return Behaviors.receive(Message.class)
                  .onMessage(Message.class, it::receive)
                  .onSignal(PostStop.class, stopped -> it.end())
                  .build();
            });
    ClusterSingleton.get(context.getSystem())
        .init(SingletonActor.of(clerk, NAME).withProps(DispatcherSelector.blocking()));
  }

  private SigningSingleton(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      NodeContext node,
      ActorRef<Object> writer,
      Right right) {
    this.context = context;
    this.timers = timers;
    this.node = node;
    this.writer = writer;
    this.right = right;
  }

  private Behavior<Message> receive(Message message) {
    try {
      begin();
    } catch (SQLException e) {
      context.getLog().warn("Cannot query the signature database: {}", e.getMessage());
      timers.startSingleTimer(new Begin(), RESTS);
    }
    return Behaviors.same();
  }

  private Behavior<Message> end() {
    node.trace().emit("stepped-down", "group", NAME, "generation", tenure);
    return Behaviors.same();
  }

  private void begin() throws SQLException {
    OptionalLong token = right.token();
    if (token.isEmpty()) {
      timers.startSingleTimer(new Begin(), RESTS);
      return;
    }
    if (token.getAsLong() != tenure) {
      tenure = token.getAsLong();
      node.trace().emit("leader-elected", "group", NAME, "generation", tenure);
    }
    node.trace().emit("signing", "group", NAME, "generation", tenure);
    writer.tell(new Sign(tenure, context.getSelf()));
  }

  private static Behavior<Object> writing(
      NodeContext node, SignatureTable register, TimerScheduler<Object> timers) {
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof Write(Sign sign)) {
            try {
              sign(node, register, sign.token());
            } catch (SQLException e) {
              context.getLog().warn("The signature was not written: {}", e.getMessage());
            }
            sign.then().tell(new Begin());
          } else {
            timers.startSingleTimer(new Write((Sign) message), WRITES);
          }
          return Behaviors.same();
        });
  }

  private static void sign(NodeContext node, SignatureTable register, long token)
      throws SQLException {
    String name = node.id().name();
    var attempt = register.sign(token, name);
    if (attempt.isDone()) {
      node.trace().emit("signed", "since", token);
    }
    node.trace()
        .emit(
            attempt.isDone() ? "write-accepted" : "write-refused",
            "machine",
            "database",
            "token",
            token,
            "highest",
            attempt.highest(),
            "by",
            name);
  }
}
