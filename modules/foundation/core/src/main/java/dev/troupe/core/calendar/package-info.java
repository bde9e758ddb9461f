/**
 * The cluster's calendar: the one clock for due times, such as delays, waits and schedules.
 *
 * <p>Each node reads the wall clocks of the voters once a minute, and follows their median. In
 * between it counts on its monotonic clock. So an outage counts as time that has passed, and one
 * wrong clock changes nothing. Leases follow a group's time instead, which never jumps.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.core.calendar;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
