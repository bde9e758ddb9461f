package dev.troupe.journal.query;

import org.apiguardian.api.API;

/**
 * What the journal cannot tell from a consumer's offset. It is stored.
 *
 * @param kind {@code outbox} or {@code view}
 * @param tag of the events that it reads
 * @param held the events before its offset that wait after a failure, including dead letters
 * @param retriesSince the time of the oldest of those that is retried, in epoch milliseconds; 0 for
 *     none
 */
@API(status = API.Status.INTERNAL)
public record ConsumerDescription(
    String kind, String name, String tag, long held, long deadLetters, long retriesSince) {}
