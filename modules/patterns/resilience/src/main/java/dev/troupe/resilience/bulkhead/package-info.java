/**
 * <b>Bulkhead</b> (Nygard, <i>Release It!</i>, 2007).
 *
 * <p><b>Problem.</b> Calls to one slow dependency use up all of a service's capacity, so requests
 * that do not need it fail too.
 *
 * <p><b>Guarantees.</b> At most {@code max-concurrent-calls} hold a permit, and up to {@code
 * queue-capacity} more wait for a limited time. A permit is released when its call completes, and
 * at the latest one second after the call's deadline.
 *
 * <p><b>Not guaranteed.</b> That a call has stopped when its permit is released. The dependency may
 * still be working on it.
 *
 * <p><b>Settings.</b> {@code troupe.resilience.NAME.bulkhead}.
 *
 * <p><b>Scenario.</b> {@code slow-dependency}.
 */
package dev.troupe.resilience.bulkhead;
