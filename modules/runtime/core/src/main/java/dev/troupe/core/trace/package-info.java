/**
 * Structured events that describe what a node did. Reports, metrics and the triggers of scenarios
 * are derived from them. Each protocol's package Javadoc lists its events.
 */
package dev.troupe.core.trace;
