/**
 * The uses of Pekko's internal API, which any version of Pekko may change. It is a module of its
 * own, because the embedded journal works without {@code troupe-core}. Internal.
 */
package dev.troupe.pekko;
