/**
 * Sagas and their participants over the application's own records: the part of the {@code
 * Transactions} extension that builds on {@link dev.troupe.transactions.saga}. A saga's data is one
 * JSON value of up to 64 kB.
 */
package dev.troupe.transactions.typedsaga;
