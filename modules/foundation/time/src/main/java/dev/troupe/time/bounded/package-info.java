/**
 * <b>Clock-Bound Wait</b> (Corbett et al., <i>Spanner</i>, OSDI 2012, "commit wait").
 *
 * <p><b>The problem.</b> A client's write is acknowledged, and the client informs a friend. The
 * friend reads from another node, whose clock is behind, and gets the state before the write.
 *
 * <p><b>The guarantee.</b> A write takes the latest possible true time as its timestamp, and is
 * acknowledged once that time has certainly passed. Every operation that starts after the
 * acknowledgement gets a later timestamp, on any node and without communication.
 *
 * <p><b>It depends on the error bound.</b> If a clock's error exceeds the bound, a later write may
 * get an earlier timestamp. Take the bound from a time service where one reports it. A clock that
 * repeats a leap second is off by one second, so have the time service smear it over a day.
 *
 * <p><b>Cost.</b> Each write waits for twice the error bound.
 *
 * <p>This package has only the value type. {@code dev.troupe.core.clock.BoundedClock} is the clock,
 * and does the waiting.
 *
 * <p><b>Scenario.</b> {@code external-consistency}.
 */
package dev.troupe.time.bounded;
