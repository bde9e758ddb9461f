/**
 * The node's HTTP server. Requests and responses are JSON, and {@code GET /} lists the endpoints. A
 * rejected request (4xx or 503) changed nothing. Status 504 means that the outcome is unknown:
 * retry with the same idempotency key, or the same client and sequence number.
 *
 * <p>If the node has token files, each request is checked against the role of its endpoint before
 * its body is read and before it may wait.
 *
 * <p>Strings must be valid Unicode in UTF-8. Others are rejected with 400 and the name of the
 * field, because no node could store them or send them to another node.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.node.http;

import org.apiguardian.api.API;
