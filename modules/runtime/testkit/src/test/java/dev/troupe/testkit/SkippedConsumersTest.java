package dev.troupe.testkit;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A skip waits for outboxes and views, so a test can assert on what they have not done. */
@ExtendWith(TroupeExtension.class)
@Tag("slow")
class SkippedConsumersTest {
  record Booked(int days) implements Wire {}

  record Book(int days, ActorRef<Done> replyTo) {}

  private static final class Ledger extends EventSourcedBehavior<Book, Booked, Done> {
    Ledger() {
      super(PersistenceId.ofUniqueId("ledger"));
    }

    @Override
    public Done emptyState() {
      return Done.done();
    }

    @Override
    public CommandHandler<Book, Booked, Done> commandHandler() {
      return (state, it) ->
          Effect().persist(new Booked(it.days())).thenReply(it.replyTo(), done -> done);
    }

    @Override
    public EventHandler<Done, Booked> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public Set<String> tagsFor(Booked event) {
      return Set.of("bookings");
    }
  }

  private final List<Integer> seen = new CopyOnWriteArrayList<>();
  private TroupeTestKit troupe;
  private Transactions transactions;
  private ActorRef<Book> ledger;

  @BeforeEach
  void start(TroupeTestKit kit) {
    troupe = kit;
    transactions = Transactions.get(kit.system());
    ledger = kit.actors().spawn(new Ledger());
  }

  private CompletionStage<Done> book(int days) {
    return AskPattern.ask(
        ledger, it -> new Book(days, it), Duration.ofSeconds(30), troupe.system().scheduler());
  }

  @Test
  void sagasThatAnOutboxStartsRunInTheSameSkip() {
    var flow = new SagaFlow<>("renewal", 1, Integer.class);
    flow.sleep("wait", it -> ofDays(it.data()));
    flow.run("renew", it -> book(it.data() + 1)).asPivot();
    var renewals = transactions.sagas(flow);
    troupe.await(book(1));
    transactions
        .outbox("bookings", Booked.class)
        .handle(
            (message, it) -> {
              seen.add(it.days());
              renewals.start("r" + it.days(), it.days()).toCompletableFuture().join();
            });

    troupe.skip(ofDays(1 + 2 + 3).plusHours(1));

    assertThat(seen).containsExactly(1, 2, 3, 4);
  }

  @Test
  void failingMessageDoesNotHoldUpASkip() {
    var outbox =
        transactions
            .outbox("bookings", Booked.class)
            .handle(
                (message, it) -> {
                  seen.add(it.days());
                  throw it.days() == 1 ? new RejectedException("no") : new IllegalStateException();
                });
    troupe.await(book(1));
    troupe.await(book(2));

    troupe.skip(ofDays(1));
    assertThat(troupe.await(outbox.deadLetters())).hasSize(1);

    troupe.await(outbox.drop("ledger", "a test"));
    troupe.skip(ofDays(1));
    assertThat(seen).startsWith(1, 2);
  }

  @Test
  void viewHasEveryStoredEventAfterASkip() {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:bookings;DB_CLOSE_DELAY=-1");
    var view =
        transactions
            .view("bookings")
            .create("CREATE TABLE bookings (days INT)")
            .on(Booked.class, "INSERT INTO bookings VALUES (?)", it -> List.of(it.days()))
            .start(database);

    for (long count = 1; count <= 5; count++) {
      troupe.await(book(1));
      troupe.skip(Duration.ZERO);

      Long applied = troupe.await(view.query((connection, generation) -> generation.events()));
      assertThat(applied).isEqualTo(count);
    }
  }
}
