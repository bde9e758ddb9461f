/**
 * A replicated state that the log changes by outcomes instead of commands, so that a replay calls
 * no code of the application and means the same in every build.
 *
 * <p>The state is a document of bytes. One voter runs commands on it, and commits the {@link
 * dev.troupe.consensus.outcome.Delta}, the replies and the checksum of the result. A commit applies
 * only to the revision that it was computed from, so it does not matter which voters run commands,
 * or how often. A replica that arrives at another checksum has diverged. It announces that, and the
 * next commit carries the whole document.
 */
package dev.troupe.consensus.outcome;
