package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.event.Logging;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In a real one-node cluster, an actor that may restart on another node causes a warning. */
@Timeout(180)
@Tag("slow")
class MovingActorsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final EntityTypeKey<Recorder.Command> KEY =
      EntityTypeKey.create(Recorder.Command.class, "recorder");

  /** Returns the warnings after this recorder and then a second one have persisted an event. */
  private static List<String> warnings(
      Function<ActorTestKit, List<RecipientRef<Recorder.Command>>> start) {
    var cluster =
        ConfigFactory.parseString(
            """
            pekko.actor.provider = cluster
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            pekko.cluster.jmx.enabled = off
            pekko.use-slf4j = off # its settings would leave warnings out
            pekko.logging-filter = "org.apache.pekko.event.DefaultLoggingFilter"
            """);
    ActorTestKit kit = ActorTestKit.create(cluster.withFallback(TckConfig.in("moving")));
    try {
      TestProbe<Logging.Warning> told = kit.createTestProbe(Logging.Warning.class);
      EventStream events = Adapter.toClassic(kit.system()).eventStream();
      events.subscribe(Adapter.toClassic(told.ref()), Logging.Warning.class);
      Cluster node = Cluster.get(kit.system());
      node.manager().tell(Join.create(node.selfMember().address()));
      for (RecipientRef<Recorder.Command> recorder : start.apply(kit)) {
        TestProbe<Done> done = kit.createTestProbe();
        recorder.tell(new Recorder.Add(List.of("text"), done.ref()));
        done.receiveMessage(TIMEOUT);
      }
      events.publish(new Logging.Warning("test", MovingActorsTest.class, "end"));
      return Stream.generate(() -> told.receiveMessage(TIMEOUT).message().toString())
          .takeWhile(text -> !text.equals("end"))
          .filter(text -> text.contains("troupe.journal"))
          .toList();
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void shardedEntityCausesOneWarning() {
    var warnings =
        warnings(
            kit -> {
              var sharding = ClusterSharding.get(kit.system());
              sharding.init(Entity.of(KEY, context -> new Recorder(context.getEntityId())));
              return List.of(sharding.entityRefFor(KEY, "a"), sharding.entityRefFor(KEY, "b"));
            });
    assertThat(warnings).hasSize(1);
    assertThat(warnings.getFirst()).startsWith("a was placed here by Cluster Sharding");
  }

  @Test
  void singletonCausesOneWarning() {
    var warnings =
        warnings(
            kit ->
                List.of(
                    ClusterSingleton.get(kit.system())
                        .init(SingletonActor.of(new Recorder("only"), "only"))));
    assertThat(warnings).hasSize(1);
    assertThat(warnings.getFirst()).startsWith("only was placed here");
  }

  @Test
  void localActorCausesNoWarning() {
    assertThat(warnings(kit -> List.of(kit.spawn(new Recorder("here"))))).isEmpty();
  }
}
