/**
 * Moves the idle items of an event-sourced actor out of its heap: waiting sagas, and the keys of
 * participants. Internal.
 *
 * <p>{@code ItemStore} is the entrance. It uses the rows of the cluster journal, as the manual's
 * page about the saga engine describes.
 *
 * <p>On other journals, and below feature level 4, the items are stored like the leaves of a
 * copy-on-write B-tree. A <i>page</i> holds a range of keys, and is one event under a persistence
 * id of its own, a <i>slot</i>. The actor keeps only the directory, with one entry per page. So it
 * can list the items in order and knows when each page is due, and no item leaves a persistence id
 * behind.
 *
 * <p>A page is first written to a free slot, then entered in the directory by an event of the
 * actor, and only then is its predecessor deleted. The directory names each page's sequence number,
 * so a write that a crash interrupted, or that came from a replaced instance of the actor, is never
 * read.
 */
package dev.troupe.transactions.passivation;
