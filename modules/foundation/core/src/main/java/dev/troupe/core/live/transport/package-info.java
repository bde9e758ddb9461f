/**
 * Adds to Artery, Pekko's transport: reconnection after a network outage, mutual TLS from PEM
 * files, and a rate limit for its warnings. The simulation has its own transport and uses none of
 * it.
 *
 * <p><b>Reconnection.</b> When packets are dropped silently, TCP backs off for up to two minutes.
 * With {@code troupe.cluster.reconnect}, a node probes a silent member's port twice a second, and
 * replaces its connections when the port answers again. Messages that waited in them are lost. A
 * member is silent when it has answered neither Pekko's heartbeats nor a ping for two seconds. A
 * paused member keeps its connections, and so does one behind a proxy that accepts the probes, such
 * as a service mesh's. Members that share the silent one's IP address reconnect too.
 *
 * <p><b>Raft's connection.</b> With {@code troupe.conf}, Raft's messages and lease renewals use
 * Artery's stream for large messages, so a slow serializer or a burst of the application's messages
 * causes no election. They share the ordinary connection if the application sets {@code
 * large-message-destinations}, or makes ordinary frames larger than large ones. With {@code
 * inbound-lanes} above 1, Pekko delays each remote {@code Terminated} by three seconds, and the
 * node warns at its start. A member without that stream gets its {@code Terminated} as late, so
 * include {@code troupe.conf} on every member.
 *
 * <p><b>TLS.</b> The protocol is TLS 1.3. If the files are unusable, a starting node exits with the
 * cause, and a running node warns and keeps its keys. New files apply to new connections.
 *
 * <p><b>Warnings.</b> A downed node's late messages make Artery warn of an unknown compression
 * table version, or that another node has quarantined this one. Neither needs action, so they are
 * limited to ten lines in 10 s. Artery's warnings about a node that is not running are logged at
 * DEBUG, because Troupe warns when the absence matters.
 */
package dev.troupe.core.live.transport;
