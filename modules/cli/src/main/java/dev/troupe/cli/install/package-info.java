/**
 * {@code troupe package} and {@code prepare}: the archive, and the class data that speeds up nodes.
 */
package dev.troupe.cli.install;
