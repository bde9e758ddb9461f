/**
 * The handlers of a node's endpoints: coordination, the store, registers, decrees, outboxes, Raft
 * groups and peers. They are independent of the transport. A real node calls them from HTTP, and
 * the simulation calls them directly.
 *
 * <p>A rejected request (4xx, 503) had no effect. A request whose outcome is unknown gets 504;
 * retry it with the same client and sequence number.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.node.endpoints;

import org.apiguardian.api.API;
