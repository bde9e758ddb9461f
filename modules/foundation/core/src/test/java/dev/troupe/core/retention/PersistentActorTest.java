package dev.troupe.core.retention;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.TestException;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;
import org.junit.jupiter.api.Test;

class PersistentActorTest {

  /** Starts a child that fails, and reports how it terminated. */
  private static final class Parent extends PersistentActor<String, String, String> {
    private final ActorRef<String> reports;
    private final ActorContext<String> context;

    Parent(ActorContext<String> context, ActorRef<String> reports) {
      super(PersistenceId.ofUniqueId("parent"), context, NO_SNAPSHOTS);
      this.context = context;
      this.reports = reports;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    protected EventHandler<String, String> applyEvent() {
      return (state, event) -> state;
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, reason) -> {
        var child =
            context.spawnAnonymous(
                Behaviors.<String>receiveMessage(
                    message -> {
                      throw new TestException(message);
                    }));
        context.watch(child);
        child.tell(reason);
        return Effect().none();
      };
    }

    @Override
    protected SignalHandlerBuilder<String> onSignals(SignalHandlerBuilder<String> signals) {
      return onChildTerminated(
          signals, state -> reports.tell("stopped"), cause -> reports.tell(cause.getMessage()));
    }
  }

  @Test
  void failedChildIsNotReportedAsStopped() {
    var kit =
        ActorTestKit.create(
            PersistenceTestKitPlugin.getInstance().config().withFallback(ConfigFactory.load()));
    try {
      var reports = kit.createTestProbe(String.class);
      kit.spawn(Behaviors.<String>setup(context -> new Parent(context, reports.ref())))
          .tell("damaged");
      reports.expectMessage(Duration.ofSeconds(20), "damaged");
    } finally {
      kit.shutdownTestKit();
    }
  }
}
