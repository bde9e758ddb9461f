package dev.troupe.management.endpoints;

/**
 * The body of a write.
 *
 * @param value any string
 * @param context from the read that the write is based on, or empty to replace nothing. It is
 *     required, because a client that forgot it would create a sibling with every write
 */
public record StoreBody(String value, String context) {}
