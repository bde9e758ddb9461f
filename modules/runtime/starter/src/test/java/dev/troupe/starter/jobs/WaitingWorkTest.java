package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.SMALL_HEAP;
import static dev.troupe.starter.jobs.Mailer.WORKERS;
import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the stores report about work that no node runs. */
@Tag("slow")
class WaitingWorkTest {
  /** Persists each item with the tag {@code sales}. */
  private static final class Till extends EventSourcedBehavior<String, String, String> {
    Till(String id) {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, item) -> Effect().persist(item);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, item) -> state;
    }

    @Override
    public Set<String> tagsFor(String item) {
      return Set.of("sales");
    }
  }

  private static void sell(Mailer app, String... items) {
    for (String item : items) {
      app.sim
          .node("n1")
          .call("sell", it -> it.systemActorOf(new Till(item), item, Props.empty()).tell(item));
    }
  }

  private static String checked(String item) {
    if (item.equals("bad")) {
      throw new RejectedException("no such item");
    }
    return item;
  }

  private static void startOutbox(ActorSystem<?> system) {
    Transactions.get(system).outbox("sales", String.class).handle((message, item) -> checked(item));
  }

  private static void startConsumers(ActorSystem<?> system, DataSource database) {
    startOutbox(system);
    Transactions.get(system)
        .view("sales")
        .create("CREATE TABLE sales (item VARCHAR(10))")
        .on(String.class, "INSERT INTO sales VALUES (?)", item -> List.of(checked(item)))
        .start(database);
  }

  /** A replica of the previous release would not store it, and so would differ. */
  @Test
  void journalStoresNoDescriptionBelowFeatureLevel5() {
    try (var app = new Mailer(1, 1, "troupe.replicated-log.max-feature-level = 4")) {
      app.gauge("troupe.consumer.backlog", "sales");
      app.sim.node("n1").call("start", WaitingWorkTest::startOutbox);
      sell(app, "bad");
      app.sim.runFor(ofSeconds(30));
      assertThat(app.gauge("troupe.dead.letters", "sales").values()).containsExactly(1.0);
      assertThat(app.gauge("troupe.consumer.backlog", "sales")).isEmpty();
    }
  }

  @Test
  void removedOutboxAndViewAreReportedUntilTheyAreEvicted() {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:waiting-work;DB_CLOSE_DELAY=-1");
    var consumers = List.of("outbox-sales", "sales_1");
    String lag = "troupe.consumer.lag.seconds";
    try (var app = new Mailer(1, 3, "")) {
      app.gauge(lag, ""); // The first export starts the measurements.
      app.sim.nodes().forEach(node -> node.call("start", it -> startConsumers(it, database)));
      app.sim.runFor(ofSeconds(5));
      sell(app, "bad", "tea");
      app.sim.runFor(ofSeconds(40));
      consumers.forEach(it -> assertThat(app.gauge(lag, it).values()).containsExactly(0.0));

      app.restartAfter(ZERO, "");
      sell(app, "rope", "anvil");
      app.sim.runFor(ofSeconds(5));
      app.restartAfter(ofHours(1), "");
      app.gauge(lag, "");
      app.sim.runFor(ofSeconds(12));
      String former = app.gauge(lag, "sales").firstKey();
      app.sim.node(former).pause();
      app.sim.runFor(ofSeconds(4)).node(former).resume();
      app.sim.runFor(ofSeconds(25));
      for (String it : consumers) {
        assertThat(app.gauge("troupe.consumer.backlog", it).values()).containsExactly(3.0);
        assertThat(app.gauge("troupe.consumer.dead.letters", it).values()).containsExactly(1.0);
        assertThat(app.gauge(lag, it).firstEntry().getValue()).isBetween(3_600.0, 3_750.0);
        app.await(system -> JournalAdmin.get(system).evictConsumer(it));
        app.sim.runFor(ofSeconds(11));
        assertThat(app.gauge(lag, it)).isEmpty();
      }
    }
  }

  @Test
  void queueWithoutAWorkerKeepsItsCountsAndAgeThroughARestart() {
    try (var app = new Mailer(1, 3, SMALL_HEAP + WORKERS)) {
      app.enqueue(-1, 0, ZERO);
      app.enqueue(0, 600, ofMinutes(10));
      app.sim.runFor(ofSeconds(11));
      assertThat(app.gauge("troupe.queue.lag.seconds", "mails").values()).containsExactly(0.0);

      app.restartAfter(ofMinutes(70), "mailer.workers = off");
      app.sim.runFor(ofSeconds(20));
      assertThat(app.gauge("troupe.dead.letters", "mails").values()).containsExactly(1.0);
      assertThat(app.gauge("troupe.queue.jobs", "mails").values()).containsExactly(600.0);
      assertThat(app.gauge("troupe.queue.lag.seconds", "mails").firstEntry().getValue())
          .isBetween(3_600.0, 3_750.0);

      app.sim.node("n1").call("work", it -> app.work(mails(it)));
      app.awaitSent(600);
      app.sim.runFor(ofSeconds(11));
      assertThat(app.gauge("troupe.queue.lag.seconds", "mails").values()).containsExactly(0.0);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5})
  void onlyTheNewLeaderReportsAQueue(int level) {
    try (var app = new Mailer(1, 3, "troupe.replicated-log.max-feature-level = " + level)) {
      app.enqueue(0, 3, ZERO);
      app.sim.runFor(ofSeconds(40));
      String former = app.gauge("troupe.queue.jobs", "mails").firstKey();
      app.sim.node(former).pause();
      app.sim.runFor(ofSeconds(4)).node(former).resume();
      app.sim.runFor(ofSeconds(11));

      assertThat(app.gauge("troupe.queue.jobs", "mails"))
          .hasSize(1)
          .containsValue(3.0)
          .doesNotContainKey(former);
      double least = level == 5 ? 50 : 9;
      assertThat(app.gauge("troupe.queue.lag.seconds", "mails").firstEntry().getValue())
          .isBetween(least, least + 6);
    }
  }
}
