package dev.troupe.benchmarks.beside;

import dev.troupe.benchmarks.load.ClosedLoop.Client;

/** A store that replicates values on three nodes. */
interface ReplicatedStore {

  /**
   * Returns a client that writes its own keys in turn, each to the disks of two nodes.
   *
   * @param number the client's number; it calls the node with that number modulo three
   */
  Client writing(int number);

  /** Returns a client that reads those keys, each from two nodes. */
  Client reading(int number);
}
