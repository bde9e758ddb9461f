/** Internal. Decides when a saga continues: timers of any length, and permits after a restart. */
package dev.troupe.transactions.saga.scheduling;
