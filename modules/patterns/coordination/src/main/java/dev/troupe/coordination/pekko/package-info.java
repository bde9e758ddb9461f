/**
 * An implementation of Pekko's {@code Lease} SPI ({@code pekko-coordination}) that needs no
 * external service. Each lease is a {@linkplain dev.troupe.coordination.lock lock} without a queue,
 * and also provides a fencing token. The settings are under {@code troupe.lease}.
 */
package dev.troupe.coordination.pekko;
