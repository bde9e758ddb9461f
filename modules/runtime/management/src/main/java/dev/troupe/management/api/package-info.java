/**
 * The HTTP API as a table. An {@link dev.troupe.management.api.Endpoint} declares path, query, body
 * and handler in one place, and {@link dev.troupe.management.api.Endpoints} routes requests. The
 * HTTP server serves the table, {@code GET /} lists it, {@link dev.troupe.management.api.OpenApi}
 * describes it, and simulated clients call it without HTTP, so the same code parses requests on
 * real JVMs and in the simulation.
 *
 * <pre>
 * static final List&lt;Endpoint&lt;LockEndpoints&gt;&gt; ENDPOINTS = List.of(
 *     get(Lock.View.class, "/locks/{name}", (locks, asked) -&gt; locks.find(asked.part("name"))),
 *     put(Lock.Acquired.class, "/locks/{name}?wait=5s", Acquire.class,
 *         (locks, asked, body) -&gt; locks.acquire(asked.part("name"), asked.query("wait"), body)));
 * </pre>
 *
 * <p>Requests are parsed strictly. Text must be well-formed UTF-8, unknown parameters and fields
 * are rejected, and each error names the invalid part.
 *
 * <p>{@code .} and {@code ..} are not valid as keys, clients or other names.
 *
 * <p><b>{@code Idempotency-Key}.</b> For an invoice, an order or a transfer, the header takes the
 * place of the body's {@code id}, or is its {@code client} with the sequence 1. There it needs
 * quotes, and a body with another key gets 400. While the first request is in progress, a retry on
 * the same node gets 409, and one on another node gets the response. When the coordination
 * service's pool of keys is full, a request with a new key gets 409. Requests that release
 * something or process a job still succeed, but their keys are not recorded. Renewals and
 * extensions take effect each time. For a signal, the header is the signal's id, unless the value
 * is {@code Signal.Identified}.
 *
 * <p><b>Sequence numbers.</b> A client numbers its invoices, and its writes to registers within a
 * session. A retry with the same number takes effect once, and a different request with that number
 * gets 409.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.management.api;

import org.apiguardian.api.API;
