package com.example.bookings;

import dev.troupe.core.extension.RejectedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/** Stands in for a payment provider, which charges once for each idempotency key. */
@Service
class Cards {
  private static final Logger LOG = LoggerFactory.getLogger(Cards.class);
  private static final long LIMIT_IN_CENTS = 20_000;

  void charge(String idempotencyKey, long cents) {
    if (cents > LIMIT_IN_CENTS) {
      // Conclusive, because no earlier attempt can have charged this amount.
      throw RejectedException.conclusive("the card was declined");
    }
    LOG.info("Charged {} cents for {}", cents, idempotencyKey);
  }
}
