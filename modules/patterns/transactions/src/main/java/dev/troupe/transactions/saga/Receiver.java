package dev.troupe.transactions.saga;

/** Where a request goes. */
enum Receiver {
  /** A function or a service of this node. A call cannot be lost: it always has an outcome. */
  LOCAL_CALL,
  /** A service on another node, which acknowledges each message, and reports each failure. */
  REMOTE_SERVICE,
  /** A participant of the extension, or a name that no node is known to run yet. */
  HOSTED_PARTICIPANT,
  /** An actor on the node that {@code troupe.saga.owners} names. */
  EXTERNAL_PARTICIPANT
}
