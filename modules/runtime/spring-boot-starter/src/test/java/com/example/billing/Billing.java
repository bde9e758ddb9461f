package com.example.billing;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A service on Spring Boot. */
@SpringBootApplication
public class Billing {

  public record Invoice(String customer, long cents) {}

  /** Stands for a payment provider and a database. */
  public interface Cards {
    String charge(String idempotencyKey, long cents) throws Exception;
  }

  public static void main(String[] args) {
    SpringApplication.run(Billing.class, args);
  }

  @Bean
  Sagas<Invoice> invoices(Transactions transactions, JobQueue<String> receipts, Cards cards) {
    var flow = new SagaFlow<>("invoice", 1, Invoice.class);
    flow.step("charge", String.class, it -> cards.charge(it.idempotencyKey(), it.data().cents()))
        .asPivot();
    flow.step(
        "notify",
        Long.class,
        it -> receipts.enqueue(it.stepId(), it.data().customer()).toCompletableFuture().get());
    return transactions.sagas(flow);
  }

  @Bean
  JobQueue<String> receipts(CoordinationService coordination) {
    var receipts = coordination.jobQueue("receipts", String.class);
    receipts.handle(job -> System.out.println("receipt for " + job.payload()));
    return receipts;
  }
}
