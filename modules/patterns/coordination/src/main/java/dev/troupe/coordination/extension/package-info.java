/**
 * The Pekko extension {@link dev.troupe.coordination.extension.CoordinationService}: locks, keys,
 * job queues and rate limits with stages, typed payloads and exceptions. The other packages of this
 * module hold the protocols underneath, and state their guarantees.
 */
package dev.troupe.coordination.extension;
