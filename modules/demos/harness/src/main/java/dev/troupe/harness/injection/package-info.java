/**
 * Fault injection inside a node's JVM, plugged in as the node's {@link
 * dev.troupe.node.Instrumentation}. It is inactive unless a system property enables it: {@code
 * -Dtroupe.faulty-clocks="PT-30S 1.05"} skews the clocks, and {@code -Dtroupe.faulty-disk="disk
 * full=false failing=false latency=PT0S"} wraps the disk. The launcher changes the faults by
 * sending lines of the same form on the node's standard input.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.injection;

import org.apiguardian.api.API;
