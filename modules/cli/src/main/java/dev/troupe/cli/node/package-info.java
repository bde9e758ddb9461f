/** {@code troupe node}, {@code endpoints} and {@code group}: run and operate a node. */
package dev.troupe.cli.node;
