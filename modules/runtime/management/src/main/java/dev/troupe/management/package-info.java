/**
 * Health checks, the endpoint table and the live page of an application, on Pekko Management. They
 * register themselves through {@code reference.conf}. The command {@code troupe} is their client.
 *
 * <p><b>Guarantees.</b> Liveness depends on no other node, and nothing here delays the start of
 * Pekko Management or the routes of Cluster Bootstrap. An operation needs an admin token, unless
 * the server and the caller are on loopback. It runs independently of the request that started it,
 * and a retry of that request does not start it again.
 *
 * <p><b>Persisted.</b> Nothing: a node that restarts no longer knows its operations.
 */
package dev.troupe.management;
