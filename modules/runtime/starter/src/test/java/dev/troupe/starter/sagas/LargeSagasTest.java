package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.saga.StepStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The largest sagas on three nodes. The simulation fails if a message exceeds a frame. */
@Tag("slow")
@Tag("sweep")
class LargeSagasTest {
  private static final Signal<String> SIGNED = new Signal<>("signed", String.class);

  private final Shop shop = new Shop(1, 3, "shop.closed = on");
  private final SagaFlow<String> flow = new SagaFlow<>("order", 1, String.class);
  private final List<String> calls = new ArrayList<>();

  @AfterEach
  void close() {
    shop.close();
  }

  /** Equal texts would be stored only once. */
  private static String large(Object start) {
    return (start + "x".repeat(65_500)).substring(0, 65_500);
  }

  private Sagas<String> sagas(ActorSystem<?> system) {
    return Transactions.get(system).sagas(flow);
  }

  private void define(ActorSystem<?> system) {
    Transactions.get(system)
        .participant("notes", String.class, String.class)
        .statePer(it -> it.substring(0, 2), "")
        .action("write", (note, data) -> data)
        .compensation("erase", (note, data) -> "")
        .start();
    sagas(system);
  }

  private void deploy() {
    shop.sim.nodes().forEach(it -> it.call("define", this::define));
    SagaService<String> mail = SagaService.blocking((call, data) -> calls.add(data));
    shop.sim
        .node("n2")
        .call("serve", it -> Transactions.get(it).service("mail", String.class, mail));
    shop.sim.runFor(ofSeconds(5));
  }

  private List<Saga.Standing> find(int count) {
    return shop.each(0, count, (it, i) -> sagas(it).find("" + i).thenApply(Optional::orElseThrow));
  }

  @Test
  void largestDataSignalAndResultReachEveryReceiverAndSurviveACrash() {
    flow.step(Step.of("notes", "write").undoneBy("erase"));
    flow.step(Step.of("mail", "send").leavingNothing());
    var signed = flow.await(SIGNED, ofDays(1));
    flow.sleep("pause", ofDays(1));
    var result = flow.returns(String.class, it -> large("result of " + it.get(signed)));
    deploy();

    shop.each(
        0, 20, (it, i) -> sagas(it).startWithSignal("" + i, large(i), SIGNED, large("s" + i)));
    shop.sim.runFor(ofSeconds(10));
    shop.restartAfter(ofDays(2), "");
    deploy();

    assertThat(calls).hasSize(20).doesNotHaveDuplicates().contains(large(7));
    assertThat(find(20)).extracting(Saga.Standing::status).containsOnly(COMPLETED);
    shop.sim.runFor(ofMinutes(11)); // until they are in rows
    Optional<String> stored =
        shop.await(
            it ->
                sagas(it)
                    .run("7", large(7), ofMinutes(1))
                    .thenApply(saga -> sagas(it).result(saga, result)));
    assertThat(stored).contains(large("result of s7"));
  }

  @Test
  void largeWaitingSagasContinueFromRowsAndSnapshots() {
    flow.step(Step.of("notes", "write").undoneBy("erase"));
    flow.step("quote", String.class, it -> it.data().startsWith("1") ? large("quote") : "")
        .leavingNothing();
    flow.await(SIGNED, ofDays(1));
    shop.restartAfter(ofSeconds(1), Shop.SMALL_HEAP);
    deploy();
    shop.each(0, 16, (it, i) -> sagas(it).start("" + i, large(i)));
    shop.sim.runFor(ofSeconds(10));
    shop.restartAfter(ofSeconds(1), "");
    deploy();

    shop.each(0, 16, (it, i) -> sagas(it).signal("" + i, SIGNED, large("s" + i)));

    assertThat(find(16)).extracting(Saga.Standing::status).containsOnly(COMPLETED);
  }

  @Test
  void thousandIdsAreCompensatedWithTheirResults() {
    List<UUID> ids = IntStream.range(0, 1_000).mapToObj(it -> new UUID(7, it)).toList();
    flow.step(
            "issue",
            String.class,
            it -> {
              if (it.element(UUID.class).equals(ids.getLast())) {
                throw new RejectedException("sold out");
              }
              return it.element(UUID.class).toString().repeat(30);
            })
        .forEach(UUID.class, it -> ids)
        .compensatedBy((it, ticket) -> calls.add(ticket.orElseThrow().substring(0, 36)));
    deploy();

    shop.await(it -> sagas(it).start("0", large(0)));
    shop.sim
        .eventually(ofMinutes(2), "all compensations", () -> calls.size() == 999)
        .runFor(ofSeconds(1));

    var seen = new ArrayList<Saga.Standing>();
    for (var node : shop.sim.nodes()) {
      node.call("find", it -> sagas(it).find("0").thenAccept(saga -> saga.ifPresent(seen::add)));
    }
    shop.sim.eventually(ofSeconds(5), "every node finds it", () -> seen.size() == 3);
    assertThat(calls).isEqualTo(ids.reversed().stream().skip(1).map(UUID::toString).toList());
    assertThat(seen.getFirst().status()).isEqualTo(COMPENSATED);
    assertThat(seen.getFirst().steps().getFirst().note()).contains("elements are not shown");
    assertThat(seen.getFirst().steps().getLast().status()).isEqualTo(StepStatus.REFUSED);
  }

  @Test
  void largestResultsOfALeavingNodeAreAdopted() {
    flow.step("quote", String.class, it -> large("quote")).leavingNothing();
    flow.step(
            "charge",
            String.class,
            it -> {
              calls.add(it.stepId());
              Thread.sleep(ofSeconds(20));
              return large(it.stepId());
            })
        .asPivot();
    deploy();
    shop.each(0, 60, (it, i) -> sagas(it).start("" + i, large(i)));

    var leaving = shop.sim.runFor(ofSeconds(1)).node("n3");
    leaving.stop();
    shop.sim.eventually(ofSeconds(40), "the node exits", () -> !leaving.isUp());

    assertThat(find(60)).extracting(Saga.Standing::status).containsOnly(COMPLETED);
    assertThat(calls).hasSize(60);
  }

  @Test
  void largeResultIsStoredOnlyOnceEveryNodeHasLevel5() {
    flow.step("quote", String.class, it -> large("quote")).asPivot();
    var held = shop.sim.node("n3");
    held.crash();
    held.configure(Shop.LEVEL + 4);
    held.restart();
    shop.awaitCluster();
    deploy();

    assertThat(shop.each(0, 6, (it, i) -> sagas(it).run("" + i, "", ofMinutes(1))))
        .allMatch(it -> it.status() == PARKED && it.note().contains("feature level 5"));

    shop.restartAfter(ofSeconds(1), Shop.LEVEL + 5);
    deploy();
    shop.each(0, 6, (it, i) -> sagas(it).deadLetterQueue().retry("" + i));
    shop.sim.runFor(ofSeconds(2));
    assertThat(find(6)).extracting(Saga.Standing::status).containsOnly(COMPLETED);
  }
}
