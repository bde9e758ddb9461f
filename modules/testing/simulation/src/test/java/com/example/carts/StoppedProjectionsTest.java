package com.example.carts;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StoppedProjectionsTest {

  /** Adds a second projection of the carts' tag to each node, which gives up after an outage. */
  private static Behavior<Void> withAudit(String node) {
    return Behaviors.setup(
        context -> {
          var system = context.getSystem();
          String journal = system.settings().config().getString("carts.read-journal");
          JdbcHandler<EventEnvelope<Carts.Added>, Carts.Session> handler =
              JdbcHandler.fromFunction((session, event) -> {});
          var audit =
              JdbcProjection.exactlyOnce(
                      ProjectionId.of("audit", node),
                      EventSourcedProvider.<Carts.Added>eventsByTag(system, journal, "carts"),
                      StoppedProjectionsTest::connect,
                      () -> handler,
                      system)
                  .withRestartBackoff(ofSeconds(1), ofSeconds(2), 0, 3);
          context.spawn(ProjectionBehavior.create(audit), "audit");
          return Carts.guardian();
        });
  }

  private static Carts.Session connect() {
    try {
      var connection = DriverManager.getConnection("jdbc:postgresql://database.invalid/carts");
      connection.setAutoCommit(false);
      return new Carts.Session(connection);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void projectionThatGivesUpIsNotHiddenByAnotherOrByALaterRestart() {
    var check =
        ClusterCheck.of(node -> withAudit(node.id().name()))
            .config("include \"carts/application.conf\"")
            .sqlDatabase("carts/schema.sql")
            .workload(List.of("c1"), Carts::addItem);
    Stream.of(ClusterStage.values())
        .filter(it -> it.compareTo(ClusterStage.DATABASE_FAULTS) < 0)
        .forEach(check::without);

    assertThatThrownBy(() -> check.run(1))
        .hasMessageContainingAll("the stream of a projection failed", "was not started again");
  }
}
