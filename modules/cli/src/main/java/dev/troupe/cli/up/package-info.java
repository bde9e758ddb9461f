/** {@code troupe up}: starts a local cluster, and injects faults on command. */
package dev.troupe.cli.up;
