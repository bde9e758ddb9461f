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
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.management.api;

import org.apiguardian.api.API;
