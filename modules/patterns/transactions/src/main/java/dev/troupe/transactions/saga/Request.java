package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;

/**
 * A persisted request to a participant. Every retry sends exactly this.
 *
 * @param key never used for another request
 */
public record Request(RequestKey key, String participant, String what, Facts facts) {}
