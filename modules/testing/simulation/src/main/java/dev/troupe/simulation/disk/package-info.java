/**
 * The disk of a simulated node.
 *
 * <p><b>Problem.</b> After a crash a disk does not hold what was written. Data and directory
 * entries that were not fsynced are partly lost, in any order, and writes are torn. Fsyncs fail,
 * and disks fill up.
 *
 * <p><b>Guarantee.</b> A {@link dev.troupe.simulation.disk.SimulatedDisk} provides one {@link
 * dev.troupe.log.storage.Storage} per directory. A crash loses what a real disk can lose, and
 * nothing else. Fsynced data survives, unless bit rot is injected. As on Linux, data that a failed
 * fsync did not write stays readable until the power fails, and no later fsync writes it. The exit
 * of a process loses nothing.
 *
 * <p><b>Classes.</b> {@link dev.troupe.simulation.disk.SimulatedDisk} injects faults, {@link
 * dev.troupe.simulation.disk.SimulatedFolder} implements {@code Storage}, and {@code SimulatedFile}
 * tracks which bytes are durable.
 *
 * <p><b>Errors.</b> Injected faults appear as the {@link java.io.IOException}s of a failing disk.
 *
 * <p><b>Sources.</b> Pillai et al., "All File Systems Are Not Created Equal", OSDI 2014; Rebello et
 * al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020; Bairavasundaram et al.,
 * "An Analysis of Data Corruption in the Storage Stack", FAST 2008.
 */
package dev.troupe.simulation.disk;
