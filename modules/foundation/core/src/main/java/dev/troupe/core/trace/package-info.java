/**
 * Structured events that describe what a node did. Logs, metrics, reports and the triggers of
 * scenarios are derived from them. Each protocol's package Javadoc lists its events.
 */
package dev.troupe.core.trace;
