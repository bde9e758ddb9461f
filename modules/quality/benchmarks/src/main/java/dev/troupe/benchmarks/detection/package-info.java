/**
 * Measures the detection time and false positives of failure detectors: {@link
 * dev.troupe.benchmarks.detection.DetectionMain}.
 *
 * <p><b>Measured.</b> Detection time against false verdicts, as curves over the threshold, for the
 * levels of {@code membership.health}, the same without local pause detection, a fixed timeout, and
 * Pekko's detector. All get the same input. A seed generates a {@link
 * dev.troupe.benchmarks.detection.FaultSchedule} of pauses, crashes and network conditions. {@link
 * dev.troupe.benchmarks.detection.HistoryLoop} computes each node's events once, {@link
 * dev.troupe.benchmarks.detection.Replay} replays them to each {@link
 * dev.troupe.benchmarks.detection.Monitor}, and {@link
 * dev.troupe.benchmarks.detection.VerdictChecker} compares the verdicts with the ground truth.
 *
 * <p><b>Run.</b> {@code scripts/benchmark detection}. The results and plots are in
 * modules/quality/benchmarks/results and do not depend on the machine.
 *
 * <p><b>Sources.</b> Chen, Toueg and Aguilera, "On the quality of service of failure detectors",
 * IEEE Trans. Computers 2002, for the metrics.
 */
package dev.troupe.benchmarks.detection;
