/**
 * <b>Circuit Breaker</b> (Nygard, <i>Release It!</i>, 2007).
 *
 * <p><b>Problem.</b> A dependency is down, and every caller waits for its full timeout.
 *
 * <p><b>Guarantees.</b> When too many recent calls fail or are slow, the circuit opens and rejects
 * calls. After a wait it becomes half-open, and a few trial calls decide whether it closes. The
 * wait grows each time it reopens. A call counts only in the state in which it started. Trial calls
 * that never complete reopen the circuit; in the closed state it takes a {@link
 * dev.troupe.resilience.deadline.TimeLimiter} to count them as failures.
 *
 * <p><b>Not guaranteed.</b> That nodes agree. Each has its own circuit breaker.
 *
 * <p><b>Settings.</b> {@code troupe.resilience.NAME.circuit-breaker}, with resilience4j's names.
 *
 * <p><b>Scenario.</b> {@code slow-dependency}.
 */
package dev.troupe.resilience.breaker;
