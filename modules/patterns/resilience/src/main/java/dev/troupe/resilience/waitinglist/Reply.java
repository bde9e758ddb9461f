package dev.troupe.resilience.waitinglist;

/** A reply that names its request. */
public interface Reply {
  RequestId request();
}
