package dev.troupe.node.orders.report;

import com.typesafe.config.Config;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.settings.Keys;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.h2.jdbcx.JdbcDataSource;

/** The protocol of the payments report, and the actor that serves it on the payments node. */
public final class PaymentsReport {

  /** The maximum number of lines per reply, which must fit into one remote message. */
  public static final int MAX_PAGE_SIZE = 500;

  public static final ProtocolKey<Command> KEY =
      new ProtocolKey<>("payments-by-day", Command.class);

  private static final String DATABASE = "troupe.payments.database";

  private PaymentsReport() {}

  public sealed interface Command extends Wire {}

  /**
   * @param customer only this customer; empty for all
   * @param from the number of the first line, from 1
   * @param limit the maximum number of lines
   */
  public record Read(String customer, long from, int limit, ActorRef<Reply> replyTo)
      implements Command {}

  /** Rebuilds the view from the first event. */
  public record Rebuild(ActorRef<Reply> replyTo) implements Command {}

  public sealed interface Reply extends Wire {}

  /**
   * A page of the report.
   *
   * @param generation increases with every rebuild
   * @param events the number of events applied; it never decreases
   * @param total the number of lines on all pages
   */
  public record Page(int generation, long events, long total, List<Line> lines) implements Reply {}

  /**
   * @param day such as 2026-12-24
   * @param charged the sum of the charges, in cents
   * @param refunded the sum of the refunds, in cents
   */
  public record Line(
      String day, String customer, long payments, long charged, long refunds, long refunded) {}

  /** The rebuild has started. The old generation serves queries meanwhile. */
  public record Rebuilding() implements Reply {}

  public record Unavailable(String why) implements Reply {}

  /** The operations on the view. */
  public record View(
      Function<Read, CompletionStage<Page>> read, Supplier<CompletionStage<?>> rebuild) {}

  /**
   * Returns the database of the view; empty if the view is turned off.
   *
   * @throws dev.troupe.core.settings.SettingsException if the setting names no supported database
   */
  public static Optional<DataSource> database(Config config) {
    var keys = new Keys(config);
    String where = keys.text(DATABASE);
    if (where.equals("none")) {
      return Optional.empty();
    }
    var database = new JdbcDataSource();
    if (where.equals("embedded")) {
      Path file = Path.of(config.getString("troupe.data-directory"), "views", "payments");
      database.setURL(
          "jdbc:h2:file:%s;WRITE_DELAY=0;DB_CLOSE_DELAY=-1".formatted(file.toAbsolutePath()));
    } else if (where.startsWith("jdbc:h2:")) {
      database.setURL(where);
      database.setUser(null); // any password is part of the URL
      database.setPassword(null);
    } else {
      throw keys.refuse(DATABASE, "embedded, none, or a URL that begins with jdbc:h2:");
    }
    return Optional.of(database);
  }

  /** Creates the actor that maintains the view in this database, and serves it. */
  public static Behavior<Command> create(NodeContext node, Optional<DataSource> database) {
    return Behaviors.setup(context -> answering(node, database.map(it -> view(context, node, it))));
  }

  private static View view(ActorContext<?> context, NodeContext node, DataSource database) {
    var system = context.getSystem();
    var projection = new PaymentsByDay(node.id());
    String journal = system.settings().config().getString("pekko.persistence.journal.plugin");
    // With a shared journal the service can move, and its view must move with it.
    var model =
        journal.equals("troupe.journal")
            ? Transactions.get(system).view(database, projection)
            : ReadModel.start(context, node, database, projection);
    return new View(
        page -> model.query((connection, it) -> PaymentsByDay.read(connection, it, page)),
        model::rebuild);
  }

  /** Creates an actor that serves a view, or replies that there is none. */
  public static Behavior<Command> answering(NodeContext node, Optional<View> view) {
    return Behaviors.setup(
        context -> {
          node.discovery().announce(KEY, context.getSelf());
          return Behaviors.receiveMessage(
              command -> {
                switch (command) {
                  case Read read -> answer(read.replyTo(), view.map(it -> it.read().apply(read)));
                  case Rebuild rebuild ->
                      answer(
                          rebuild.replyTo(),
                          view.map(it -> it.rebuild().get().thenApply(begun -> new Rebuilding())));
                }
                return Behaviors.same();
              });
        });
  }

  private static void answer(
      ActorRef<Reply> asker, Optional<? extends CompletionStage<? extends Reply>> reply) {
    if (reply.isEmpty()) {
      asker.tell(new Unavailable(DATABASE + " = none there: name a database"));
    } else {
      reply
          .get()
          .whenComplete(
              (found, failure) ->
                  asker.tell(failure == null ? found : new Unavailable(reason(failure))));
    }
  }

  private static String reason(Throwable failure) {
    Throwable cause = Guard.cause(failure);
    return String.valueOf(cause.getMessage());
  }
}
