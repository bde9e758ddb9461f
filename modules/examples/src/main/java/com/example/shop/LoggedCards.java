package com.example.shop;

import org.slf4j.Logger;

/** Stands in for a payment provider. */
record LoggedCards(Logger log) implements Cards {

  @Override
  public String charge(String key, long cents) {
    String payment = "payment-" + Integer.toHexString(key.hashCode());
    log.info("Card: charged {} cents as {}", cents, payment);
    return payment;
  }

  @Override
  public void refund(String key, String payment) {
    log.info("Card: refunded {}", payment);
  }
}
