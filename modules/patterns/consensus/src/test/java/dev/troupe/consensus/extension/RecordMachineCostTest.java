package dev.troupe.consensus.extension;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.troupe.consensus.extension.RecordMachine.Command;
import dev.troupe.consensus.extension.RecordMachine.Query;
import dev.troupe.consensus.extension.RecordMachine.Result;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the entries that all voters serialize and parse, and checks what they cache for that. */
class RecordMachineCostTest {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");
  private static final AtomicInteger PARSED = new AtomicInteger();
  private static final AtomicInteger SERIALIZED = new AtomicInteger();
  private static final AtomicInteger BANKS = new AtomicInteger();

  record Account(long cents, List<String> notes) {
    Account {
      PARSED.incrementAndGet();
    }

    /** Jackson calls this whenever it writes an account. */
    @JsonProperty
    public boolean isOverdrawn() {
      SERIALIZED.incrementAndGet();
      return cents < 0;
    }
  }

  record Bank(Map<String, Account> accounts) {
    Bank {
      BANKS.incrementAndGet();
    }

    void scribble(String id) {
      accounts.get(id).notes().add("scribbled");
      accounts.remove("account-0");
    }
  }

  record Deposit(String id) implements Command<Bank, Long> {
    @Override
    public Result<Bank, Long> applyTo(Bank bank) {
      var accounts = new HashMap<>(bank.accounts());
      var old = accounts.get(id);
      accounts.put(id, new Account(old.cents() + 1, old.notes()));
      PARSED.decrementAndGet();
      return new Result<>(new Bank(accounts), old.cents() + 1);
    }
  }

  record Scribble(String id, boolean isRejected) implements Command<Bank, Long> {
    @Override
    public Result<Bank, Long> applyTo(Bank bank) {
      bank.scribble(id);
      if (isRejected) {
        throw new RejectedException("rejected after a change in place");
      }
      return new Result<>(bank, 0L);
    }
  }

  record Statement(String id, boolean scribbles) implements Query<Bank, String> {
    @Override
    public String answer(Bank bank) {
      if (scribbles) {
        bank.scribble(id);
      }
      var account = bank.accounts().get(id);
      return "%d %s of %d".formatted(account.cents(), account.notes(), bank.accounts().size());
    }
  }

  private record Cost(int serialized, int parsed) {}

  private final Map<String, RecordMachine<Bank>> banks = new TreeMap<>();
  private Simulation sim;

  private void start(int size) {
    var accounts = new HashMap<String, Account>();
    for (int i = 0; i < size; i++) {
      accounts.put("account-" + i, new Account(0, new ArrayList<>()));
    }
    sim =
        Simulation.seeded(1)
            .config("troupe.voters = [n1, n2, n3]")
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          banks.put(
                              node.id().name(),
                              Consensus.get(context.getSystem())
                                  .stateMachine(
                                      "bank",
                                      new Bank(accounts),
                                      Deposit.class,
                                      Scribble.class,
                                      Statement.class));
                          return Behaviors.empty();
                        }))
            .start();
    sim.runFor(ofSeconds(5));
    deposit("account-1");
    VOTERS.forEach(node -> statement(node, "account-1"));
  }

  @AfterEach
  void stop() {
    sim.close();
  }

  private Object await(String node, Function<RecordMachine<Bank>, CompletionStage<?>> call) {
    var outcome = new CompletableFuture<Object>();
    sim.node(node)
        .call(
            "request",
            system ->
                call.apply(banks.get(node))
                    .handle((value, e) -> outcome.complete(e == null ? value : e)));
    sim.eventually(ofSeconds(30), "the call completes", outcome::isDone);
    return outcome.join();
  }

  private void deposit(String id) {
    assertThat(await("n1", it -> it.submit(new Deposit(id)))).isInstanceOf(Long.class);
  }

  private Object statement(String node, String id) {
    return await(node, it -> it.query(new Statement(id, false)));
  }

  private static Cost costOf(Runnable work) {
    SERIALIZED.set(0);
    PARSED.set(0);
    BANKS.set(0);
    work.run();
    return new Cost(SERIALIZED.get(), PARSED.get());
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {100, 1_000, 10_000})
  void stateIsConvertedOncePerCommandAndOncePerSecondOfQueries(int size) {
    start(size);

    assertThat(costOf(() -> deposit("account-2"))).isEqualTo(new Cost(size, size));
    for (String node : VOTERS) {
      var query =
          costOf(() -> assertThat(statement(node, "account-2")).isEqualTo("1 [] of " + size));
      assertThat(query.serialized()).as(node).isLessThanOrEqualTo(size);
      assertThat(query.parsed()).as(node).isLessThanOrEqualTo(size);
    }

    sim.runFor(ofSeconds(5));
    // A query may have changed the cached state in place.
    assertThat(costOf(() -> VOTERS.forEach(node -> statement(node, "account-2"))))
        .isEqualTo(new Cost(3 * size, 3 * size));
    assertThat(costOf(() -> VOTERS.forEach(node -> statement(node, "account-2"))))
        .isEqualTo(new Cost(0, 0));
    assertThat(BANKS).hasValue(0);

    await("n1", it -> it.submit(new Scribble("account-3", true)));
    // The state that the rejected command has modified is read again first.
    var afterRejection = costOf(() -> deposit("account-4"));
    assertThat(afterRejection.serialized()).isLessThanOrEqualTo(2 * size);
    assertThat(afterRejection.parsed()).isLessThanOrEqualTo(2 * size);
  }

  @Test
  void rejectedCommandThatModifiedTheStateInPlaceLeavesNoChange() {
    start(100);

    assertThat(await("n1", it -> it.submit(new Scribble("account-2", true))))
        .isInstanceOf(RejectedException.class);
    deposit("account-3");

    VOTERS.forEach(node -> assertThat(statement(node, "account-2")).isEqualTo("0 [] of 100"));
  }

  @Test
  void acceptedCommandThatModifiedTheStateInPlaceIsStored() {
    start(100);

    await("n1", it -> it.submit(new Scribble("account-2", false)));

    VOTERS.forEach(
        node -> assertThat(statement(node, "account-2")).isEqualTo("0 [scribbled] of 99"));
  }

  @Test
  void changeInPlaceByAQueryIsGoneAfterASecondOrACommand() {
    start(100);

    await("n1", it -> it.query(new Statement("account-2", true)));
    sim.runFor(ofSeconds(2));
    assertThat(statement("n1", "account-2")).isEqualTo("0 [] of 100");

    await("n1", it -> it.query(new Statement("account-2", true)));
    deposit("account-3");
    assertThat(statement("n1", "account-2")).isEqualTo("0 [] of 100");
  }
}
