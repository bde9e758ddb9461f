/**
 * The history format for registers, as parsed by {@link dev.troupe.checkers.register.Registers}
 * into {@link dev.troupe.checkers.register.Access} records.
 *
 * <p>{@code write} and {@code read} take {@code [key, value]}. In the invocation of a read, the
 * value is null or omitted. A read that returns null saw the state before any write. A store that
 * numbers its versions appends the number: {@code [key, value, version]}. The long form is {@code
 * {"key":"x","value":3,"version":7,"session":"alice"}}, in which version and session are optional.
 * By default each process is a session.
 *
 * <p>No two writes of a key may have the same value, so that each read identifies its write. A
 * history that violates this, or has another format, causes a {@link
 * dev.troupe.checkers.history.HistoryException}.
 */
package dev.troupe.checkers.register;
