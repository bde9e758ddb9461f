/**
 * Health checks, the endpoint table and the live page of an application, on Pekko Management. They
 * register themselves through {@code reference.conf}. The command {@code troupe} is their client.
 *
 * <p><b>Guarantees.</b> Liveness depends on no other node, and nothing here delays the start of
 * Pekko Management or the routes of Cluster Bootstrap. An operation needs an admin token, unless
 * the server and the caller are on loopback. It runs independently of the request that started it,
 * and a retry of that request does not start it again.
 *
 * <p><b>Access.</b> Without a token file, anybody may read the members and the journal's status.
 * The application's data then needs a server that is bound to loopback, which also admits a sidecar
 * proxy and its clients. Tokens protect only these routes, and cannot be combined with Pekko
 * Management's basic authentication. Requests from other web sites are rejected. An application
 * that starts Pekko Management itself passes its own {@code HttpsConnectionContext} for TLS.
 *
 * <p><b>Health checks.</b> Pekko Management answers 400 to a probe without a {@code Host} header,
 * such as HAProxy's default one, unless {@code pekko.http.server.default-host-header} is set. To
 * fail readiness while a view is stalled, set {@code
 * pekko.management.health-checks.readiness-checks.troupe-views} to {@code
 * dev.troupe.management.ViewHealthCheck}.
 *
 * <p><b>Cluster Bootstrap</b> needs {@code troupe.cluster.formation = off}, and a discovery that
 * finds nodes that are not ready. It also needs {@code pekko-discovery} and {@code
 * pekko-http-spray-json} in the versions of your Pekko and Pekko HTTP, because Pekko Management
 * 1.1.1 brings older ones. Troupe's tests use those older ones, with {@code
 * pekko.fail-mixed-versions = off}.
 *
 * <p><b>What a node shows.</b> It shows the sagas, outboxes and views that it has started, wherever
 * they run, and its own copy of a view with {@code startOnThisNode}. It lists an empty queue only
 * if it has a worker for it. Only the cause of a step's latest attempt is kept. A saga's history
 * has all its events while they are among the last {@code troupe.saga.snapshot-every} of its shard,
 * and later only the last change of each step. The low-level orchestrator's sagas can only be
 * resumed and abandoned.
 *
 * <p><b>Persisted.</b> Nothing: a node that restarts no longer knows its operations.
 */
package dev.troupe.management;
