/**
 * The one codec for the application's records: the states, requests and replies of state machines,
 * the data of sagas, the states of participants, jobs and values.
 *
 * <p>{@link dev.troupe.core.codec.Codec} writes JSON with the application's Jackson setup, and
 * reads each value back before it is stored. When it reads, it compares the JSON with what this
 * build made of it, so that {@link dev.troupe.core.codec.Decoded} can keep or refuse what another
 * build wrote.
 */
package dev.troupe.core.codec;
