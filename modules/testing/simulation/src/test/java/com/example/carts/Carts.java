package com.example.carts;

import static java.time.Duration.ofSeconds;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/** A Pekko application without any Troupe code: sharded carts, and a projection into PostgreSQL. */
final class Carts {
  private static final EntityTypeKey<Add> CART = EntityTypeKey.create(Add.class, "cart");

  interface Json {}

  record Add(ActorRef<Integer> replyTo) implements Json {}

  record Added(String cart) implements Json {}

  private Carts() {}

  static Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          var system = context.getSystem();
          PekkoManagement.get(system).start();
          ClusterBootstrap.get(system).start();
          ClusterSharding.get(system).init(Entity.of(CART, it -> new Cart(it.getEntityId())));
          startProjection(system, system.settings().config().getConfig("carts"));
          return Behaviors.empty();
        });
  }

  static CompletionStage<Integer> addItem(ActorSystem<?> system, String cart) {
    return ClusterSharding.get(system).entityRefFor(CART, cart).ask(Add::new, ofSeconds(3));
  }

  private static void startProjection(ActorSystem<?> system, Config settings) {
    var poolSettings = new HikariConfig();
    poolSettings.setJdbcUrl(settings.getString("database-url"));
    poolSettings.setAutoCommit(false);
    var pool = new HikariDataSource(poolSettings);
    var events =
        EventSourcedProvider.<Added>eventsByTag(
            system, settings.getString("read-journal"), "carts");
    var projection =
        JdbcProjection.exactlyOnce(
            ProjectionId.of("items", "carts"), events, () -> Session.of(pool), Items::new, system);
    ShardedDaemonProcess.get(system)
        .init(
            ProjectionBehavior.Command.class,
            "items",
            1,
            number -> ProjectionBehavior.create(projection),
            ProjectionBehavior.stopMessage());
  }

  private static final class Cart extends EventSourcedBehavior<Add, Added, Integer> {
    Cart(String id) {
      super(PersistenceId.of(CART.name(), id));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Add, Added, Integer> commandHandler() {
      return (items, add) ->
          Effect()
              .persist(new Added(persistenceId().entityId()))
              .thenReply(add.replyTo(), it -> it);
    }

    @Override
    public EventHandler<Integer, Added> eventHandler() {
      return (items, added) -> items + 1;
    }

    @Override
    public Set<String> tagsFor(Added added) {
      return Set.of("carts");
    }
  }

  private static final class Items extends JdbcHandler<EventEnvelope<Added>, Session> {
    @Override
    public void process(Session session, EventEnvelope<Added> envelope) throws SQLException {
      try (var insert = session.connection.prepareStatement("INSERT INTO items VALUES (?)")) {
        insert.setString(1, envelope.event().cart());
        insert.execute();
      }
    }
  }

  record Session(Connection connection) implements JdbcSession {
    static Session of(DataSource pool) {
      try {
        return new Session(pool.getConnection());
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public <R> R withConnection(Function<Connection, R> work) throws Exception {
      return work.apply(connection);
    }

    @Override
    public void commit() throws SQLException {
      connection.commit();
    }

    @Override
    public void rollback() throws SQLException {
      connection.rollback();
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
