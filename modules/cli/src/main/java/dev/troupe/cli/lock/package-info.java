/** {@code troupe lock}: runs a command while it holds a distributed lock. */
package dev.troupe.cli.lock;
