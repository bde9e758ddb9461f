package dev.troupe.checkers.txn;

/** The anomalies of transactions, each with the weakest consistency model that forbids it. */
public enum Anomaly {
  /** A list contains an element twice: an append was applied more than once. */
  DUPLICATE_ELEMENTS("duplicate-elements", Level.READ_UNCOMMITTED),
  /** A read returns an element that was never appended. */
  THIN_AIR("thin-air-read", Level.READ_UNCOMMITTED),
  /** Two transactions each wrote before the other: a cycle of ww. */
  G0("G0", Level.READ_UNCOMMITTED),
  /** Neither of two reads of a key is a prefix of the other, so one of them was rolled back. */
  INCOMPATIBLE_ORDER("incompatible-order", Level.READ_COMMITTED),
  /** Aborted read. */
  G1A("G1a", Level.READ_COMMITTED),
  /** A committed append on top of an aborted one. */
  DIRTY_UPDATE("dirty-update", Level.READ_COMMITTED),
  /** Intermediate read: a version that its transaction later overwrote. */
  G1B("G1b", Level.READ_COMMITTED),
  /** Circular information flow: a cycle of ww and wr, with a wr. */
  G1C("G1c", Level.READ_COMMITTED),
  /** A transaction contradicts itself: its own appends are missing, or a read is not repeatable. */
  INTERNAL("internal", Level.SNAPSHOT_ISOLATION),
  /** Two committed transactions read one version of a key, and both appended to it. */
  LOST_UPDATE("lost-update", Level.SNAPSHOT_ISOLATION),
  /** A cycle with exactly one rw edge, such as read skew. */
  G_SINGLE("G-single", Level.SNAPSHOT_ISOLATION),
  /** A cycle with several rw, no two of them adjacent. */
  G_NONADJACENT("G-nonadjacent", Level.SNAPSHOT_ISOLATION),
  /** A cycle with two or more rw edges, adjacent or not, such as write skew. */
  G2_ITEM("G2-item", Level.SERIALIZABLE),
  /** A cycle that includes an edge of process order. */
  PROCESS_CYCLE("process-cycle", Level.STRONG_SESSION_SERIALIZABLE),
  /** A cycle that includes an edge of real-time order. */
  REALTIME_CYCLE("realtime-cycle", Level.STRICT_SERIALIZABLE);

  private final String label;
  private final Level forbiddenBy;

  Anomaly(String label, Level forbiddenBy) {
    this.label = label;
    this.forbiddenBy = forbiddenBy;
  }

  /** Returns the name used in the literature, such as {@code G-single}. */
  public String label() {
    return label;
  }

  /** Returns the weakest model that forbids this anomaly. All stronger models forbid it too. */
  public Level forbiddenBy() {
    return forbiddenBy;
  }
}
