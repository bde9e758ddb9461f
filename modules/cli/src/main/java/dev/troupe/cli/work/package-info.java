/** The commands for job queues, outboxes and views, which share those for dead letters. */
package dev.troupe.cli.work;
