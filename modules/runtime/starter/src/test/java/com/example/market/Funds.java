package com.example.market;

import com.example.market.ProviderCalls.Target;
import java.util.HashSet;
import java.util.Set;

/**
 * The balances that some steps of {@link Payments} check before they pay. Each covers one payment,
 * and the check knows no idempotency key. So a first attempt passes it, but its retry may not.
 */
final class Funds {
  private final ProviderLedger ledger;
  private final Set<Target> spentElsewhere = new HashSet<>();

  Funds(ProviderLedger ledger) {
    this.ledger = ledger;
  }

  /** Of five orders, one checks in every step, and two only in the pivot. */
  static boolean areCheckedBy(Target target) {
    return !target.isCompensation()
        && target.order() % 5 < (target.step().equals(Payments.PIVOT) ? 3 : 1);
  }

  /**
   * Returns whether the balance suffices. Every second customer spends it after the first check.
   */
  boolean check(Target target) {
    boolean isSpent = target.order() % 2 == 0 && !spentElsewhere.add(target);
    return !isSpent && ledger.find(target.order(), target.step()).isEmpty();
  }
}
