/**
 * Other Raft libraries as contestants in the log benchmark. Each runs three members in one JVM,
 * with its own file-based log that fsyncs every acknowledged command, and its own transport on
 * loopback. Settings are the library's defaults unless its class says otherwise.
 */
package dev.troupe.benchmarks.peers;
