/** Runs the actors of the {@code Transactions} extension once per journal. Internal. */
package dev.troupe.transactions.placement;
