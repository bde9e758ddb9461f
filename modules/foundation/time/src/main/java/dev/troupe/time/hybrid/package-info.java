/**
 * <b>Hybrid Logical Clock</b> (Kulkarni et al., <i>Logical Physical Clocks</i>, OPODIS 2014).
 *
 * <p><b>The problem.</b> Wall clocks differ between machines and can jump, so a response may get an
 * earlier timestamp than its request. A logical clock orders the two correctly, but means nothing
 * to people.
 *
 * <p><b>The guarantee.</b> A cause has an earlier timestamp than its effect, on any nodes. A
 * timestamp is never behind the wall clock of the node that issued it, and is ahead of it only by
 * as much as the clock of another node from which a timestamp was received.
 *
 * <p><b>Not guaranteed.</b> The real-time order of causally unrelated events. That needs {@link
 * dev.troupe.time.bounded}.
 *
 * <p>This package has only the value type. A node's clock is {@code
 * dev.troupe.core.clock.HybridClock}, which attaches its time to every message.
 *
 * <p><b>Scenarios.</b> {@code skewed-clocks}, {@code clock-jump}.
 */
package dev.troupe.time.hybrid;
