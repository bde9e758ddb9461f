package dev.troupe.harness.proxy;

/**
 * The counters of one directed link since the proxy was opened.
 *
 * @param connections accepted connections
 * @param refused connections that the rule {@code Refuse} reset immediately
 * @param reset open connections that were reset by a rule, or by the end of a {@code Drop}
 * @param bytes delivered bytes, in both directions of the link's connections
 * @param swallowed bytes that a {@code Drop} discarded
 */
public record LinkCounters(
    long connections, long refused, long reset, long bytes, long swallowed) {}
