package dev.troupe.journal;

import com.typesafe.config.ConfigFactory;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.persistence.typed.ReplicaId;
import org.apache.pekko.persistence.typed.ReplicationId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcing;
import org.apache.pekko.persistence.typed.javadsl.ReplicationContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ReplicatedSnapshotsTest {

  private static final class Text extends ReplicatedEventSourcedBehavior<String, String, String> {
    Text(ReplicationContext context) {
      super(context);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, text) -> Effect().persist(text);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }

    @Override
    public boolean shouldSnapshot(String state, String event, long sequenceNr) {
      return true;
    }
  }

  @Test
  void snapshotOfAReplicatedActorIsLoggedAsAnError() {
    var replica = new ReplicaId("north");
    var behavior =
        ReplicatedEventSourcing.commonJournalConfig(
            new ReplicationId("text", "a", replica),
            Set.of(replica),
            "troupe.read-journal",
            Text::new);
    var patient = ConfigFactory.parseString("pekko.actor.testkit.typed.filter-leeway = 60s");
    var kit = ActorTestKit.create(patient.withFallback(TckConfig.in("replicated")));
    try {
      LoggingTestKit.error("text|a|north uses Replicated Event Sourcing with snapshots")
          .expect(
              kit.system(),
              () -> {
                kit.spawn(behavior).tell("first");
                return true;
              });
    } finally {
      kit.shutdownTestKit();
    }
  }
}
