/**
 * Compares the coordination service with etcd, and its lock with ZooKeeper's. Each service runs as
 * three processes on loopback, and this JVM is the client of all of them.
 */
package dev.troupe.benchmarks.peers.etcd;
