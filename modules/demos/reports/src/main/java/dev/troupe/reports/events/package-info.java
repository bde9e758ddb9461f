/**
 * Turns a trace into plain sentences, for the live page, the replay, the report and the console of
 * {@code troupe up}. {@link dev.troupe.reports.events.NotableEvents} selects the events, and {@link
 * dev.troupe.reports.events.Sentences} words them.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.reports.events;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
