/**
 * The starter has almost no code. It brings the patterns, both journals, Cluster Sharding and
 * Logback as dependencies, and {@code troupe.conf}, which an application includes to run as a
 * cluster.
 */
package dev.troupe.starter;
