/** {@code troupe journal}: operates an application's cluster journal through Pekko Management. */
package dev.troupe.cli.journal;
