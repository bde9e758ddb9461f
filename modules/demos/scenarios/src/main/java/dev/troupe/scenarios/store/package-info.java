/**
 * The workloads of the replicated store, defined in {@link dev.troupe.scenarios.store.Storing}. A
 * client reads a key and then overwrites the version that it read.
 *
 * <p>In {@code storing} and its variants, each client has its own keys and uses quorums. In {@code
 * carting}, all clients share the carts, one replica's reply is enough, and the reader merges
 * siblings.
 *
 * <p>At the end, each key is read from each of its replicas separately, until they agree or nothing
 * changes any more.
 */
package dev.troupe.scenarios.store;
