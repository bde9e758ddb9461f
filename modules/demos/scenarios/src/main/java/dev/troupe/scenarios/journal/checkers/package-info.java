/**
 * Checkers of nodes that persist notes in a local journal while their disks fail. Each is unknown
 * if the history shows too little.
 *
 * <p><b>Format.</b> All calls are of process 0 and have {@code node} and {@code at}, the
 * microseconds since the start. {@code noted {"to"}}: the notes from 1 to this one are
 * acknowledged. {@code looked {"notes"}}: the notes present, as {@code 1-57 60-80}. {@code
 * recovered {"book","notes","replayed"}}: the same after a recovery, with the notebook's name and
 * the number of events replayed. {@code viewed {"notes"}}: the notes that a view has processed, in
 * order. {@code told {"of","pages"}}: the pages that this node has received from another. {@code
 * disk {"full"}}: whether the disk is full. {@code node-exited}: the node exited by itself.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.journal.checkers;

import org.apiguardian.api.API;
