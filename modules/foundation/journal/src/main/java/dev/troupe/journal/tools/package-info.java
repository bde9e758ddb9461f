/**
 * Tools that inspect, export, import, migrate and erase the contents of a journal.
 *
 * <p><b>Guarantees.</b> {@code troupe log export} writes every event that is not deleted or that a
 * consumer has not seen. {@code troupe log import} rebuilds the journal from those lines, with the
 * same sequence numbers, timestamps, writers, tags, bytes and order. An import is atomic.
 *
 * <p><b>Format.</b> UTF-8, one JSON object per line:
 *
 * <pre>{@code
 * {"journal":{"end":960,"epochs":[{"start":32,"shift":1099511627776}],"consumers":[{"name":"view","position":31}]}}
 * {"persistenceId":"order-1","deletedTo":4}
 * {"persistenceId":"order-1","sequenceNr":5,"timestamp":1767225600000,"writer":"62af8dd6","manifest":"",
 *  "serializerId":33,"serializerManifest":"com.example.Paid","payload":"{\"cents\":995}","tags":["order"],"position":712}
 * }</pre>
 *
 * <ul>
 *   <li>{@code payload} is the serialized event if that is text; otherwise {@code payloadBase64}
 *       holds its bytes.
 *   <li>{@code manifest} is the event adapter's, {@code serializerManifest} the serializer's.
 *   <li>{@code metadata}, if present, is an object with {@code serializerId}, {@code
 *       serializerManifest}, and {@code payload} or {@code payloadBase64}.
 *   <li>{@code "atomicWithNext":true} means that the next line's event was written atomically with
 *       this one.
 *   <li>{@code deletedTo} means that the id's events up to this sequence number are deleted. It
 *       precedes the id's events. Events up to that number may still follow: they are deleted, but
 *       kept for a consumer. Between two events of an id, it marks a gap in the sequence numbers.
 *   <li>The {@code journal} header and each event's {@code position} keep offsets and consumers
 *       valid. They apply only if the header is the first line of an import into a new folder, and
 *       only until a position is missing or out of order, or another header follows. All other
 *       events get new offsets.
 * </ul>
 *
 * Only {@code persistenceId}, {@code sequenceNr}, {@code serializerId} and the payload are
 * required. An id's events must be in order and without gaps. A line has at most 256 Mi characters.
 *
 * <p><b>Contents.</b> {@link dev.troupe.journal.tools.JournalMaintenance} erases entities and
 * compacts. {@link dev.troupe.journal.tools.JournalMigration} copies actors between any Pekko
 * plugins, and {@link dev.troupe.journal.tools.EventLines} reads and writes the export format
 * through them. The other classes implement the {@code troupe log} commands.
 *
 * <p><b>Limits.</b> A journal that a node cannot open cannot be exported, even if most of it is
 * intact. {@code troupe log dump} shows the intact records.
 */
package dev.troupe.journal.tools;
