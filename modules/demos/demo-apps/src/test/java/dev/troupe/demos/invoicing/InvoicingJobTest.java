package dev.troupe.demos.invoicing;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.Ledger.Book;
import dev.troupe.coordination.fencing.Ledger.Due;
import dev.troupe.coordination.fencing.Ledger.Invoice;
import dev.troupe.coordination.fencing.Ledger.Raise;
import dev.troupe.coordination.fencing.Ledger.ReadDue;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.TestNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the job and its sender on the test's thread, with manual time. The test is the ledger. */
@Tag("slow")
class InvoicingJobTest {
  private static final FencingToken TOKEN = new FencingToken(3);
  private static final FencingToken NEWER = new FencingToken(4);
  private static final InvoicingSettings SETTINGS =
      InvoicingSettings.from(
          ConfigFactory.parseString("troupe.invoicing.batch-size = 2")
              .withFallback(ConfigFactory.load()));
  private static final org.apache.pekko.actor.typed.Props INLINE =
      DispatcherSelector.fromConfig("pekko.test.calling-thread-dispatcher");

  private final ActorTestKit kit =
      ActorTestKit.create(
          ManualTime.config()
              .withFallback(ConfigFactory.parseString("pekko.actor.provider = local"))
              .withFallback(ConfigFactory.defaultReference()));
  private final AtomicLong nanos = new AtomicLong();
  private final TestNode node = new TestNode("n1", new TestNode.Directory(), 1, nanos::get);
  private final TestProbe<StateClient.Message> ledger = kit.createTestProbe();
  private volatile boolean hasLease = true;
  private ActorRef<BatchSender.Command> sender;
  private ActorRef<?> job;

  private record Request<O>(O order, StateClient.Asked<Ledger.Answer> asked) {
    void reply(Ledger.Answer answer) {
      asked.replyTo().tell(new Answered<>(answer));
    }
  }

  @BeforeEach
  void start() {
    node.discovery().announce(StateGroup.key(Ledger.GROUP), ledger.getRef());
    sender = kit.spawn(BatchSender.create(node, SETTINGS), INLINE);
    startJob();
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private void startJob() {
    var lease =
        new Ownership() {
          @Override
          public long token() {
            return TOKEN.number();
          }

          @Override
          public boolean isValid() {
            return hasLease;
          }

          @Override
          public CompletionStage<Done> lost() {
            return new CompletableFuture<>();
          }
        };
    job =
        kit.spawn(
            InvoicingJob.create(new InvoicingJob.Setup(node, SETTINGS, sender), lease), INLINE);
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
    ManualTime.get(kit.system()).timePasses(time);
  }

  @SuppressWarnings("unchecked") // the test controls the reply type
  private <O> Request<O> next(Class<O> type) {
    var asked = (StateClient.Asked<Ledger.Answer>) ledger.receiveMessage();
    assertThat(asked.ask()).isInstanceOf(type);
    return new Request<>(type.cast(asked.ask()), asked);
  }

  private Request<ReadDue> raised() {
    next(Raise.class).reply(new Ledger.Raised(TOKEN));
    return next(ReadDue.class);
  }

  private static void due(Request<ReadDue> query, long... sequences) {
    var invoices =
        LongStream.of(sequences)
            .mapToObj(it -> new Invoice(new RequestKey("shop", it), "Ada", 100));
    query.reply(new Due(TOKEN, query.order().round(), invoices.toList()));
  }

  private Request<Book> rendered() {
    pass(SETTINGS.pace());
    return next(Book.class);
  }

  private static RequestKey book(Request<Book> request) {
    request.reply(new Ledger.Booked(request.order().key(), 1));
    return request.order().key();
  }

  @Test
  void tokenIsRaisedUntilTheLedgerRepliesAndBeforeAnythingIsRead() {
    next(Raise.class);
    pass(SETTINGS.retryInterval());

    assertThat(raised().order().token()).isEqualTo(TOKEN);
  }

  @Test
  void keysOfOneGenerationAreNeverUsedTwice() {
    due(raised(), 1, 2);
    assertThat(book(rendered())).isEqualTo(new RequestKey("n1@3", 1));
    assertThat(book(rendered())).isEqualTo(new RequestKey("n1@3", 2));
    assertThat(node.traced()).containsExactly("batch-started", "batch-half-sent", "batch-sent");

    due(next(ReadDue.class), 3, 4);
    assertThat(book(rendered())).isEqualTo(new RequestKey("n1@3", 3));
  }

  @Test
  void lostReplyIsRetriedUnderTheSameKey() {
    due(raised(), 1, 2);
    var first = rendered();
    book(rendered());
    pass(SETTINGS.retryInterval());

    assertThat(book(next(Book.class))).isEqualTo(book(first));
    next(ReadDue.class);
    ledger.expectNoMessage();
  }

  @Test
  void lateReplyToAnEarlierQueryBooksNothingTwice() {
    var first = raised();
    pass(SETTINGS.retryInterval());
    due(next(ReadDue.class), 1, 2);
    book(rendered());
    book(rendered());

    due(first, 1, 2);
    assertThat(node.traced()).containsOnlyOnce("batch-started");
  }

  @Test
  void noBatchBeginsWithoutALease() {
    hasLease = false;
    due(raised(), 1, 2);
    assertThat(node.traced()).isEmpty();

    hasLease = true;
    pass(SETTINGS.pollInterval());
    due(next(ReadDue.class), 1, 2);
    assertThat(node.traced()).containsExactly("batch-started");
  }

  @Test
  void smallBatchWaitsOnlyUntilTheBatchDelay() {
    due(raised(), 1);
    for (long poll = SETTINGS.batchDelay().dividedBy(SETTINGS.pollInterval()); poll > 0; poll--) {
      assertThat(node.traced()).isEmpty();
      pass(SETTINGS.pollInterval());
      due(next(ReadDue.class), 1);
    }
    assertThat(node.traced()).containsExactly("batch-started");
  }

  @Test
  void rejectedBatchIsSentCompletelyAndThenTheJobStops() {
    due(raised(), 1, 2);
    for (int i = 0; i < 2; i++) {
      var booking = rendered();
      booking.reply(new Ledger.BookingStale(booking.order().key(), TOKEN, NEWER));
    }
    next(ReadDue.class).reply(new Ledger.StaleToken(TOKEN, NEWER));

    ledger.expectTerminated(job);
    assertThat(node.traced()).endsWith("fenced-off");
  }

  @Test
  void jobThatRestartsInOneTermWaitsForTheBatchOfItsPredecessor() {
    due(raised(), 1, 2);
    kit.stop(job);
    startJob();

    book(rendered());
    var last = rendered();
    ledger.expectNoMessage();
    book(last);
    due(raised(), 3, 4);
    assertThat(book(rendered()).sequence()).isEqualTo(3);
  }
}
