/**
 * Asking an actor from outside an actor, safely across restarts.
 *
 * <p><b>The problem.</b> Pekko's {@code ask} receives its reply under a temporary name that is
 * numbered from the start of the actor system and has no uid ({@code /temp/$a}). A restarted node
 * reuses those names. A late reply to a request of the previous incarnation can then complete an
 * unrelated request, and a client gets another client's acknowledgement.
 *
 * <p><b>The guarantee.</b> A reply completes its own request or none. Each request has its own
 * actor, whose address includes a uid that other incarnations do not reuse.
 *
 * <p><b>Errors.</b> {@link java.util.concurrent.TimeoutException} if no reply arrives in time. The
 * outcome of the request is then unknown.
 *
 * <p><b>Sources.</b> Saltzer, Reed and Clark, "End-to-end arguments in system design" (1984).
 */
package dev.troupe.core.ask;
