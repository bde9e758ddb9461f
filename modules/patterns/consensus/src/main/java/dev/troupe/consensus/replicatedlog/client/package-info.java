/** Routes requests to a group's leader, and classifies their failures. Internal. */
package dev.troupe.consensus.replicatedlog.client;
