/** The Dynamo-style store. Start with {@link dev.troupe.replication.Replication}. */
package dev.troupe.replication;
