package com.example.market;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import com.example.market.Account.Entry;
import com.example.market.Downstream.Site;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.jdbc.SqlInbox;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Receipt;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** An outbox that mails a receipt for each entry of the accounts. */
final class Receipts extends Part<Outbox> {
  record Mail(long id, String account, String text) {
    static Mail of(Entry entry) {
      return new Mail(entry.id(), entry.account(), entry.kind().name());
    }
  }

  private final boolean usesSink = run.swarm.enabled("outbox-sink");
  private final Set<Mail> delivered = new LinkedHashSet<>();
  private final Set<Mail> received = new LinkedHashSet<>();
  private final Set<Long> dropped = new TreeSet<>();

  Receipts(Run run) {
    super(run, "outbox");
  }

  @Override
  boolean runsOn(Instance node) {
    return node.usesTransactions();
  }

  @Override
  Outbox start(Instance node) {
    var outbox =
        Transactions.get(node.system())
            .outbox("receipts", Entry.class)
            .tag(Account.TAG)
            .workers(node.workers())
            .deadLetterRetention(ofDays(30))
            .map(
                Mail.class,
                entry ->
                    run.downstream.compute(
                        node, Site.OUTBOX_MAP, entry.id(), () -> Mail.of(entry)));
    if (run.isIn(Feature.DEPLOYS) && !delivered.isEmpty()) {
      outbox = outbox.startingFromNow(); // It has run, so this must skip nothing.
    }
    if (usesSink) {
      outbox = outbox.retryPolicy(RetryPolicy.DEFAULT.withDelays(ofMillis(50), ofSeconds(30)));
    } else if (node.blocks()) {
      return outbox.handle(
          (message, mail) -> send(node, message, mail).toCompletableFuture().join());
    }
    var json = JsonValues.of(node.system(), Mail.class);
    return usesSink
        ? outbox.to(
            (message, deadline) ->
                send(node, message, json.read(message.payload()))
                    .thenApply(sent -> new Receipt.Taken()))
        : outbox.forEach((message, mail) -> send(node, message, mail));
  }

  private CompletionStage<Done> send(Instance node, Message message, Mail mail) {
    return run.downstream.call(
        node, Site.OUTBOX_HANDLER, mail.id, ofMillis(5), () -> receive(message, mail));
  }

  /** The receiver's inbox lets each mail through once, however often it arrives. */
  private void receive(Message message, Mail mail) {
    delivered.add(mail);
    try (var connection = run.reports.database("receiver").getConnection();
        var statement = connection.createStatement()) {
      statement.execute(SqlInbox.CREATE_TABLE);
      connection.setAutoCommit(false);
      boolean isNew = new SqlInbox("mail").add(connection, message.uniqueId());
      connection.commit();
      // After a loss of data, a repeated step stores its entry as a new event.
      boolean mayRepeat = run.isIn(Feature.RESTORE, Feature.LOST_QUORUM);
      require(
          Promise.APPLIED_ONCE,
          received.add(mail) ? isNew : !isNew || mayRepeat,
          "the inbox misjudged %s",
          message);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private List<Mail> expected() {
    return run.accounts.entries().stream()
        .map(Mail::of)
        .filter(it -> !dropped.contains(it.id))
        .toList();
  }

  /** While a poison event blocks its key, the other keys are served, and it can be dropped. */
  void auditWithPoison() {
    var mails = expected();
    var blocked =
        mails.stream().filter(it -> run.downstream.wasPoisoned(it.id)).map(Mail::account).toList();
    var late =
        missing(mails, delivered).stream().filter(it -> !blocked.contains(it.account)).toList();
    run.sim.runUntil(ofSeconds(15), () -> delivered.containsAll(late));
    require(
        Promise.GOOD_WORK_IS_PROMPT,
        delivered.containsAll(late),
        "%d messages of other keys wait: %s",
        late.size(),
        ask(Outbox::status));
    run.downstream
        .poisonedAt(Site.OUTBOX_MAP)
        .ifPresent(
            id -> {
              run.await(
                  Promise.PROBLEMS_ARE_VISIBLE,
                  name,
                  () ->
                      ask(Outbox::deadLetters).isEmpty()
                          ? List.of("no dead letter for " + id)
                          : List.of());
              for (var dead : ask(Outbox::deadLetters)) {
                dropped.add(id);
                ask(it -> it.drop(dead.message().key(), "malformed"));
              }
            });
  }

  @Override
  void audit() {
    var expected = expected();
    run.await(
        Promise.WORK_ENDS,
        name,
        () -> {
          redrive();
          return missing(expected, delivered);
        });
    if (!run.isIn(Feature.RESTORE, Feature.LOST_QUORUM)) { // which repeat steps in another order
      var known = Set.copyOf(expected);
      var sent = List.copyOf(delivered).stream().filter(it -> !dropped.contains(it.id)).toList();
      require(Promise.APPLIED_ONCE, missing(sent, expected()).isEmpty(), "a receipt has no entry");
      var byAccount =
          delivered.stream()
              .filter(known::contains)
              .sorted(Comparator.comparing(Mail::account))
              .toList();
      require(
          Promise.IN_ORDER,
          byAccount.equals(expected),
          "an account's receipts have another order than its entries");
    }
  }

  private void redrive() {
    var dead = ask(it -> it.deadLetterQueue().list(10));
    require(
        Promise.GOOD_WORK_SUCCEEDS,
        dead.isEmpty() || run.isIn(Feature.POISON_ITEMS) || run.excusesFailure(),
        "dead letters: %s",
        dead);
    if (!dead.isEmpty()) {
      ask(it -> confirmIfAsked(it, it.retry(dead.getFirst().id())));
      ask(it -> confirmIfAsked(it, it.retryAll()));
    }
  }

  /** The receiver deduplicates, however old a message is. */
  private static CompletionStage<Integer> confirmIfAsked(Outbox outbox, CompletionStage<?> retry) {
    return retry
        .thenApply(any -> 0)
        .exceptionallyCompose(
            failure ->
                Callbacks.cause(failure) instanceof RejectedException it && it.needsConfirmation()
                    ? outbox.deadLetterQueue().confirmed().retryAll()
                    : CompletableFuture.failedStage(failure));
  }

  /** Publishes all events again, as for a receiver that has lost its data. */
  void publishAgain() {
    run.auditWithinStage();
    run.traffic.pause();
    run.sim.runFor(ofSeconds(2));
    delivered.clear();
    ask(Outbox::resetOffset);
  }
}
