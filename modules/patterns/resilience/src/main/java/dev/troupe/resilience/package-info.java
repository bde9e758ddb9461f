/**
 * Guards that protect a service from slow or failing dependencies.
 *
 * <p>A {@link dev.troupe.resilience.Guard} wraps a call: {@linkplain dev.troupe.resilience.retry
 * retry}, {@linkplain dev.troupe.resilience.breaker circuit breaker}, {@linkplain
 * dev.troupe.resilience.deadline time limiter} and {@linkplain dev.troupe.resilience.bulkhead
 * bulkhead}. {@link dev.troupe.resilience.Dependency} combines them in this order, with one
 * instance per dependency. An {@link dev.troupe.resilience.Exchange} puts a guard in front of an
 * actor without changing its protocol.
 *
 * <p><b>Errors.</b> {@link dev.troupe.resilience.CallNotPermittedException} means that the attempt
 * was not made. {@link java.util.concurrent.TimeoutException} means that its outcome is unknown.
 * Any other exception is the call's own.
 *
 * <p><b>Trace.</b> {@code circuit-open}, {@code circuit-half-open}, {@code circuit-closed}, {@code
 * retry-given-up}, {@code late-dropped}.
 *
 * <p><b>Settings.</b> {@code troupe.resilience} in {@code reference.conf}.
 *
 * <p><b>Late results.</b> A result that arrives after its timeout or a cancellation is discarded.
 * It is closed if it is an {@code InputStream}, a {@code Reader}, a {@code Stream}, or an {@code
 * HttpResponse} with such a body.
 */
package dev.troupe.resilience;
