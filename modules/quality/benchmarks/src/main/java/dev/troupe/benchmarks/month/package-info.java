/**
 * An operator's month on real JVMs: one procedure of {@code modules/docs/operate} a day, under
 * load, with an audit of every acknowledged write.
 *
 * <p>{@code LedgerNode} is the application, and {@code Pods} runs it as Kubernetes would. {@code
 * Operator} uses only signals, folders, settings and {@code troupe journal}. {@code Clients} write
 * through HTTP and record the acknowledgements in {@code Audit}. The seed decides the operations
 * and their nodes, but not the timing.
 */
package dev.troupe.benchmarks.month;
