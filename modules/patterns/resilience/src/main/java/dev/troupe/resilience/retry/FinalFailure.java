package dev.troupe.resilience.retry;

/**
 * Marks an exception that must not be retried. A service that has already retried a call should
 * report the failure this way, or each service in a chain multiplies the load on the next.
 */
public interface FinalFailure {}
