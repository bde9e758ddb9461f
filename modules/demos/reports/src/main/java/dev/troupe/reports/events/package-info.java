/**
 * Turns a trace into plain sentences, for the live page, the replay, the report and the console of
 * {@code troupe up}. {@link dev.troupe.reports.events.NotableEvents} selects the events, and {@link
 * dev.troupe.reports.events.Sentences} words them.
 */
@NullMarked
package dev.troupe.reports.events;

import org.jspecify.annotations.NullMarked;
