/**
 * <b>Phi Accrual Failure Detector</b> (Hayashibara, Défago, Yared and Katayama, "The φ accrual
 * failure detector", SRDS 2004; Joshi, <i>HeartBeat</i>).
 *
 * <p><b>The problem.</b> A fixed timeout is too short for a busy network and too long for a quiet
 * one. Its verdict is binary, so load balancing, hinted handoff and elections that depend on it
 * flap.
 *
 * <p><b>Guarantees.</b> {@link dev.troupe.membership.phi.PhiAccrual} learns the distribution of a
 * peer's heartbeat intervals and expresses the current silence as a number. At phi 1, a live peer
 * would be this late one time in ten; at phi 8, one time in a hundred million. Phi is finite and
 * continuous, and does not decrease during a silence. Each consumer chooses its own threshold.
 *
 * <p>The detector adapts to the gaps that it accepts, so a peer that loses two of three heartbeats
 * would look healthy. {@link dev.troupe.membership.phi.LostBeats} detects that case.
 *
 * <p><b>Not guaranteed.</b> That a suspect is dead; no detector can know that in an asynchronous
 * network. Real intervals follow no formula exactly, so phi ranks suspicion and is not a true
 * probability.
 *
 * <p><b>Persisted.</b> Nothing, because intervals from before a restart are not representative.
 *
 * <p><b>Settings.</b> {@code troupe.phi} in {@code reference.conf}, for a detector that you create
 * yourself. Those of the heartbeat actor use a profile of {@code troupe.heartbeat}.
 *
 * <p><b>In Pekko Cluster.</b> Set {@code pekko.cluster.failure-detector.implementation-class} to
 * {@link dev.troupe.membership.live.PekkoPhiDetector}.
 *
 * <p><b>Scenario.</b> {@code jittery-network}.
 */
package dev.troupe.membership.phi;
