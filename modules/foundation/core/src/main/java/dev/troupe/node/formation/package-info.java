/**
 * The message of {@code dev.troupe.core.cluster.Formation}. Its class name is part of the wire
 * format, so it stays in this package.
 */
package dev.troupe.node.formation;
