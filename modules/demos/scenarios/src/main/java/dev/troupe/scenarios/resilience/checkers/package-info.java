/**
 * Checkers of calls through a chain of services: the responses that users got, and the load that
 * they caused.
 *
 * <p><b>Format.</b> {@code called}: a user's call completed after {@code took} microseconds, with a
 * response ({@code ok = 1}) or without; {@code alone = 1} means that it needed only the first
 * service. {@code arrived} and {@code worked}: a service received a request, and processed it.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.resilience.checkers;

import org.apiguardian.api.API;
