/**
 * The one codec for the application's records: the states, requests and replies of state machines,
 * the data of sagas, the states of participants, jobs and values.
 *
 * <p>{@link dev.troupe.core.codec.Codec} writes JSON with the application's Jackson setup, and
 * rejects a value that does not read back as it is. Each value carries its version, to which {@link
 * dev.troupe.core.codec.Migrations} apply. When it reads, it compares the JSON with what this build
 * made of it, so that {@link dev.troupe.core.codec.Decoded} can keep or refuse what another build
 * wrote.
 */
package dev.troupe.core.codec;
