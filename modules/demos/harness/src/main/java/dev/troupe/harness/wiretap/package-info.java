/**
 * Records the remote messages that a node sends and receives, for the message diagrams of reports.
 * It is a Pekko {@code RemoteInstrument}, installed only if {@code troupe.node.messages} names a
 * file.
 *
 * <p>For each {@link dev.troupe.core.Wire} message, the sender writes {@code message-sent} with
 * {@code to} (host and port), {@code kind} and {@code number}. The receiver writes {@code
 * message-received} with {@code from} (the node id) and the same {@code number}. Sender and number
 * identify a message, even across restarts. Pekko's own messages are not recorded, nor are messages
 * that are dropped while they wait for a connection.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.wiretap;

import org.apiguardian.api.API;
