package dev.troupe.benchmarks.peers.membership;

/** A change of a member's view. Serf logs each one, and the JVMs print the same words. */
enum Change {
  JOINED("EventMemberJoin: "),
  UPDATED("EventMemberUpdate: "),
  FAILED("EventMemberFailed: ");

  private final String label;

  Change(String label) {
    this.label = label;
  }

  /** Returns the text that precedes the name of the member that has changed. */
  String label() {
    return label;
  }

  void print(String member) {
    System.out.println(label + member);
  }
}
