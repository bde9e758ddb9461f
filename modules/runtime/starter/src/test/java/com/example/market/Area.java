package com.example.market;

import java.util.List;

/** Parts that can run without the others, which makes a seed several times faster. */
enum Area {
  ONLY_CONSENSUS(Credits.class, Leaders.class),
  ONLY_SAGAS(Orders.class, Approvals.class),
  ONLY_OUTBOX_AND_VIEW(Receipts.class, Reports.class),
  ONLY_COORDINATION(Jobs.class, Statements.class, Prices.class, Locks.class);

  private final List<Class<?>> parts;

  Area(Class<?>... parts) {
    this.parts = List.of(parts);
  }

  /** The entities always run. */
  boolean includes(Part<?> part) {
    return part instanceof Accounts || parts.contains(part.getClass());
  }
}
