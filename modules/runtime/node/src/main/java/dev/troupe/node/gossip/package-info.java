/**
 * Gossip membership on a node. {@link dev.troupe.node.Roles} starts it, {@link
 * dev.troupe.node.gossip.MembershipTrace} traces each change, and {@link
 * dev.troupe.node.endpoints.GossipEndpoints} serves it over HTTP.
 *
 * <p><b>Trace.</b> {@code member-changed} with the member's id, status, incarnation, version,
 * release and properties, when this node sees one of them change. A change of the version alone is
 * not traced, because it only reflects accusations.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.node.gossip;

import org.apiguardian.api.API;
