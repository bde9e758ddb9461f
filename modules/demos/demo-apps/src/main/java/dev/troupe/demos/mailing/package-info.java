/** The role of the mailing demo. Its actors are in {@link dev.troupe.node.mailing}. */
package dev.troupe.demos.mailing;
