/**
 * Workloads of services that call each other, in a chain or as a fan-out, while one of them is slow
 * or down.
 */
package dev.troupe.scenarios.resilience;
