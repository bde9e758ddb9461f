package com.example.conformance;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.conformance.Invoicing.Outcome;
import com.example.conformance.Invoicing.Release;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the outcome of each invoice with the provider's ledger, after deploys, two rollbacks, a
 * crash and an outage.
 */
@Tag("slow")
@Tag("sweep")
class InvoiceLedgerTest {
  private final List<Customer> customers = new ArrayList<>();

  /** The kinds of outcome that were compared with the ledger. */
  private final Set<String> checked = new TreeSet<>();

  private Deployment cluster;
  private SplittableRandom random;
  private boolean isOpen;

  @ParameterizedTest
  @MethodSource("com.example.conformance.SimulatedLifeTest#seeds")
  void everyPaymentIsBookedOrRefundedOnceOrIsADeadLetter(long seed) {
    random = new SplittableRandom(seed);
    try (var deployment = new Deployment(new SimulatedStage(), seed, Optional.empty())) {
      cluster = deployment;
      cluster.startFirstNodes();
      deploy(Release.FIRST);
      runReleases();
      audit();
    }

    assertThat(checked)
        .contains("completed 1", "completed 2", "compensated", "refund", "dead letter");
  }

  private void runReleases() {
    isOpen = true;
    admitCustomer();
    cluster.runFor(Duration.ofSeconds(20));

    isOpen = false;
    cluster.runFor(Duration.ofSeconds(5));
    deploy(Release.REVERTED);
    deploy(Release.FIRST);
    isOpen = true;

    deploy(Release.PREPARE);
    deploy(Release.SWITCH);
    cluster.ledger.setOutage(true);
    String victim = cluster.nodes().get(random.nextInt(3));
    cluster.kill(victim);
    cluster.runFor(Duration.ofSeconds(random.nextInt(5, 30)));
    cluster.start(victim, "");
    cluster.ledger.setOutage(false);
    cluster.runFor(Duration.ofSeconds(40));
    deploy(Release.PREPARE);
    isOpen = false;
  }

  private void admitCustomer() {
    if (isOpen) {
      customers.add(new Customer(cluster, "i" + customers.size(), random.split()));
      customers.getLast().start();
    }
    cluster.after(Duration.ofSeconds(1), this::admitCustomer);
  }

  private void deploy(Release release) {
    for (String node : cluster.nodes()) {
      cluster.stop(node);
      cluster.start(node, Invoicing.RELEASE + " = " + release);
      cluster.operate(node, "invoice-dead-letters", NullNode.instance, Ids.class);
    }
  }

  private void audit() {
    cluster.world.runUntil(
        () -> customers.stream().allMatch(Customer::isDone), Deployment.RECOVERY);
    assertThat(customers.stream().filter(it -> !it.isDone()).map(it -> it.invoice)).isEmpty();
    cluster.runFor(Duration.ofMinutes(2)); // for the longest delay between two attempts

    List<String> effects = cluster.ledger.effects(Invoicing.PROVIDER);
    List<String> deadLetters =
        cluster.operate("node-1", "invoice-dead-letters", NullNode.instance, Ids.class).all();
    for (Customer customer : customers) {
      String id = customer.invoice.id();
      List<String> own =
          effects.stream()
              .filter(it -> it.startsWith(id + " "))
              .map(it -> it.substring(id.length() + 1))
              .toList();
      boolean hasDeadLetter = deadLetters.stream().anyMatch(it -> it.startsWith(id + "/signal-"));
      check(
          customer,
          cluster.operate("node-1", "find-invoice", id, Outcome.class),
          own,
          hasDeadLetter);
    }
  }

  private void check(
      Customer customer, Outcome outcome, List<String> effects, boolean hasDeadLetter) {
    String description =
        "%s has accepted %s, and is %s with %s"
            .formatted(customer.invoice, customer.accepted, outcome, effects);
    assertThat(effects).as(description).doesNotHaveDuplicates();
    assertThat(outcome.status()).as(description).isIn(COMPLETED, COMPENSATED);

    List<String> booked = new ArrayList<>();
    List<String> refunded = new ArrayList<>();
    for (String id :
        IntStream.rangeClosed(1, customer.payments).mapToObj(it -> "p" + it).toList()) {
      if (effects.contains("book " + id) && !effects.contains("unbook " + id)) {
        booked.add(id);
      }
      if (effects.contains("refund " + id)) {
        refunded.add(id);
        checked.add("refund");
      }
    }
    var settled = new ArrayList<>(booked);
    settled.addAll(refunded);
    assertThat(settled).as(description).doesNotHaveDuplicates().isSubsetOf(customer.accepted);

    // Only a dead letter excuses a payment that is kept, and then it must have such a reason.
    var kept = new TreeSet<>(customer.accepted);
    kept.removeAll(outcome.status() == COMPLETED ? booked : refunded);
    assertThat(hasDeadLetter).as("a dead letter, when " + description).isEqualTo(!kept.isEmpty());
    if (hasDeadLetter) {
      checked.add("dead letter");
    }

    if (outcome.status() == COMPLETED) {
      assertThat(booked).as(description).hasSize(customer.invoice.instalments());
      assertThat(effects).as(description).contains("reserve", "ship").doesNotContain("release");
      assertThat(effects.contains("mail")).as(description).isEqualTo(outcome.version() == 2);
      checked.add("completed " + outcome.version());
    } else {
      assertThat(customer.cancels || customer.invoice.isSoldOut()).as(description).isTrue();
      assertThat(effects).as(description).doesNotContain("ship", "mail");
      assertThat(effects.contains("release"))
          .as(description)
          .isEqualTo(effects.contains("reserve"));
      checked.add("compensated");
    }
  }
}
