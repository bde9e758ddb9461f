/**
 * <b>Session Guarantees.</b>
 *
 * <p><b>Problem.</b> Ada changes her profile and reloads the page. A replica that does not have the
 * change yet serves the request, and her old profile is back.
 *
 * <p><b>Guarantees.</b> Within a session, on any node and at any level:
 *
 * <ul>
 *   <li><i>Read your writes</i>: a read returns what the session wrote, or what replaced it.
 *   <li><i>Monotonic reads</i>: it also returns what the session read before, or what replaced
 *       that.
 *   <li><i>Monotonic writes</i>: a write replaces the session's previous acknowledged write.
 *   <li><i>Writes follow reads</i>: it also replaces everything that the session has read of the
 *       key.
 * </ul>
 *
 * <p>Nothing is cached, so newer writes of other clients are never hidden. The client keeps its
 * {@link dev.troupe.replication.session.Session}, or that session's {@linkplain
 * dev.troupe.replication.session.Session#text text}, and uses it for each request.
 *
 * <p><b>Not guaranteed.</b> Anything across keys, or for two concurrent writes of one session to
 * one key. A read fails while every replica that has what the session saw is unavailable. A write
 * waits for such a replica for half of the timeout. It then proceeds if the others can meet its
 * level, and the session's previous write stays as a sibling, until the session reads the key and
 * writes it again. That cannot happen if both writes are at {@code QUORUM}, or one is at {@code
 * ALL}. A write that was lost with its only disk is not waited for. A session covers as many
 * recently used keys as fit into 2 KiB.
 *
 * <p><b>Protocol.</b> {@code Store.GetAfter} and {@code Store.PutAfter}. The nodes persist nothing
 * about sessions.
 *
 * <p><b>Scenarios.</b> {@code flickering-profile}, {@code comment-thread}.
 *
 * <p><b>Sources.</b> Terry et al., <i>Session guarantees for weakly consistent replicated data</i>,
 * PDIS 1994.
 */
package dev.troupe.replication.session;
