/**
 * Parses and writes scenario scripts, which are HOCON files.
 *
 * <p>An ignored typo would make a run meaningless, so {@link
 * dev.troupe.harness.script.ScriptParser} validates every name against the caller's {@link
 * dev.troupe.harness.script.Vocabulary} and every value against its range. It returns a valid
 * {@link dev.troupe.harness.script.Script}, or throws a {@link
 * dev.troupe.harness.script.ScriptException} with one line per problem: file, line, value, what is
 * allowed, and the nearest known name.
 *
 * <pre>
 * name     = zombie-leader
 * pattern  = [fencing, generation]
 * description = "A leader pauses past its lease, and wakes."
 * nodes    = 3                                            # node-1 to node-3
 * workload { kind = invoicing, rate = 40/s }
 * faults   = [                                            # default []
 *   { when = batch-half-sent, pause = leader, for = 5s }  # at its first, or nth = 2, occurrence
 *   { at = 14s, partition = { from = leader, to = followers }, for = 4s }
 *   { at = 20s, slow = { from = all, to = node-3, latency = 80ms, jitter = 20ms }, for = 2s }
 *   { at = 25s, kill = node-2, for = 1s }                 # restarts after 1 s
 *   { at = 30s, reset-once = { from = leader, to = node-3 } }
 *   { at = 31s, jump = node-2, by = -30s }                # steps its wall clock permanently
 *   { at = 32s, drift = leader, rate = 1.05, for = 20s }  # wall and monotonic clock
 *   { at = 60s, power-cut = node-1, for = 1s }            # a kill that loses unsynced data
 *   { at = 70s, disk-full = node-1, for = 9s }            # or disk-fails; disk-slow has a latency
 *   { at = 80s, empty-disk = node-1, for = 1s }           # restarts without its data
 *   { at = 90s, outage = 3d, for = 1s }                   # all restart, three days later
 * ]
 * settle   = 10s                                          # after the last fault; the default
 * expect   = [ every-invoice-once ]
 * reached  = [ stale-write-attempted ]                    # default []
 * twin     { of = fencing, must-break = every-invoice-once }  # optional
 * </pre>
 *
 * <p>Links are directed. {@code cut} holds bytes until the link heals, {@code drop} discards them,
 * and {@code refuse} resets and refuses connections. Where faults overlap on a node or link, the
 * most severe one applies until it is healed.
 *
 * <p><b>Details of faults.</b>
 *
 * <ul>
 *   <li>{@code for} is at most 24 h. A {@code jump} or an {@code outage} is at most 366 days.
 *   <li>{@code crash} is deprecated: it means {@code kill} on real JVMs, but {@code power-cut} in
 *       the simulation.
 *   <li>Clock faults persist across restarts. Pekko's timers ignore them on real JVMs, but follow
 *       the node's clock in the simulation.
 *   <li>A node whose disk fails exits, and is restarted with increasing backoff. As on Linux, data
 *       that a failed fsync did not write stays lost.
 *   <li>A node that rejects the settings of {@code reconfigure} stays down on a real JVM. The
 *       simulation reports the fault as not injected.
 *   <li>A check that limits a waiting time, such as {@code everybody-is-served}, counts an {@code
 *       idle} period as waiting, so leave it out of such a script.
 *   <li>Of the built-in workloads, only {@code telling} has callbacks that can fail, and only
 *       {@code telling} and {@code noting} have an actor for {@code restart-actor}.
 * </ul>
 *
 * <p>Setting a key twice is an error, except in {@code settings}: HOCON would keep only the second
 * value, and the run would pass without the faults of the first. A script's {@code settings}
 * override those of the workload, except for the one that turns the pattern off in the twin.
 *
 * <p><b>Sources.</b> HOCON's specification; Jepsen's nemesis for the kinds of faults.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.script;

import org.apiguardian.api.API;
