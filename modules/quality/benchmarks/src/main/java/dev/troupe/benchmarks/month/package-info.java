/**
 * An operator's month on real JVMs: one procedure of {@code modules/docs/operate} a day, under
 * load, with an audit of every acknowledged write.
 *
 * <p>{@code LedgerNode} is the application, and {@code Pods} runs it as Kubernetes would. {@code
 * Operator} uses only signals, folders, settings and {@code troupe journal}. {@code Clients} write
 * through HTTP and record the acknowledgements in {@code Audit}. The seed decides the operations
 * and their nodes, but not the timing.
 *
 * <p>The load is about 25 writes per second. From 12 days on, every kind of operation occurs. Each
 * day must end with full redundancy, and with every acknowledged write in the journal, once and at
 * its position. A restore may lose only what was acknowledged after its backup began, and a forced
 * new cluster only what the survivors were not known to have. Nodes that exit are restarted and
 * counted. After a failure, the command exits with 1 and keeps the nodes' logs.
 */
package dev.troupe.benchmarks.month;
