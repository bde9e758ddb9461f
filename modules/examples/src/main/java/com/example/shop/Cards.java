package com.example.shop;

import java.io.IOException;
import java.util.Optional;

/** A payment provider, which performs each request once per key. */
public interface Cards {
  /** Returns the id of the payment. */
  String charge(String key, long cents) throws IOException, InterruptedException;

  /** Without the id of a payment, it refunds or blocks the charge with {@code chargeKey}. */
  void refund(String key, String chargeKey, Optional<String> payment)
      throws IOException, InterruptedException;
}
