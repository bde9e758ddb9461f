package com.example.shop;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;

/** Stands in for a payment provider. */
record LoggedCards(Logger log) implements Wholesale.Cards {

  @Override
  public CompletionStage<String> charge(String key, long cents) {
    String payment = "payment-" + Integer.toHexString(key.hashCode());
    log.info("Card: charged {} cents as {}", cents, payment);
    return CompletableFuture.completedStage(payment);
  }

  @Override
  public CompletionStage<?> refund(String key, Optional<String> payment) {
    log.info("Card: refunded {}", payment.orElse(key));
    return CompletableFuture.completedStage(key);
  }
}
