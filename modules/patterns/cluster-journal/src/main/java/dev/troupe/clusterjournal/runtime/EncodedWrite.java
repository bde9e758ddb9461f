package dev.troupe.clusterjournal.runtime;

import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.ChunkedValue.Owner;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.runtime.ChunkClient.Upload;
import dev.troupe.journal.rows.RowChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * An atomic write that fits into one command.
 *
 * @param events in which the largest may be replaced by references
 * @param uploads the values of those references
 */
@API(status = API.Status.INTERNAL)
public record EncodedWrite(List<Event> events, List<RowChanges> rows, List<Upload> uploads) {

  /** Each upload takes at least one round trip, and the write must not time out. */
  private static final int MAX_UPLOADS = 100;

  /**
   * Replaces as few events by references as it takes.
   *
   * @throws IllegalArgumentException if the write is too large, or has too many events or tags
   */
  public static EncodedWrite of(
      String id,
      List<Event> events,
      List<RowChanges> rows,
      JournalRuntime groups,
      ChunkClient chunks) {
    var whole = new EncodedWrite(events, rows, List.of());
    long excess = whole.bytes() - groups.maxBytes();
    if (excess <= 0 || rows.isEmpty() && fits(id, events, groups)) {
      return whole;
    }
    String what = "the atomic write of %s from event %d".formatted(id, events.getFirst().number());
    ChunkClient.requireWithinLimit(what, payloadBytes(events));
    var replaced = new ArrayList<>(events);
    var uploads = new ArrayList<Upload>();
    var largestFirst =
        IntStream.range(0, events.size())
            .boxed()
            .sorted(Comparator.comparingInt(i -> -events.get(i).bytes().length))
            .limit(MAX_UPLOADS)
            .iterator();
    while (excess > 0 && largestFirst.hasNext()) {
      int index = largestFirst.next();
      Event event = events.get(index);
      Upload upload = chunks.prepare(Owner.event(id, event.number()), event.bytes());
      uploads.add(upload);
      replaced.set(index, new Event(event.number(), event.tags(), upload.reference().bytes()));
      excess -= event.bytes().length - ChunkedValue.BYTES;
    }
    if (excess > 0) {
      throw ClusterJournalSettings.tooLarge(
          "%s, without its %d largest events,".formatted(what, MAX_UPLOADS),
          Math.toIntExact(groups.maxBytes() + excess),
          groups.maxBytes());
    }
    return new EncodedWrite(replaced, rows, uploads);
  }

  /** Encodes the command only if the cheap bounds do not decide. */
  private static boolean fits(String id, List<Event> events, JournalRuntime groups) {
    return payloadBytes(events) <= groups.maxBytes()
        && Journal.CODEC.bytes(new Append(id, Long.MAX_VALUE, events)).length
            <= groups.maxCommandBytes();
  }

  private static long payloadBytes(List<Event> events) {
    return events.stream().mapToLong(event -> event.bytes().length).sum();
  }

  /** Returns an upper bound of its encoded size. */
  public long bytes() {
    long bytes = 0;
    for (Event event : events) {
      bytes += event.maxEncodedBytes();
    }
    for (RowChanges changes : rows) {
      bytes += changes.bytes();
    }
    return bytes;
  }

  /** Returns one command for consecutive writes. */
  public static Journal.Change command(String id, long writer, List<EncodedWrite> writes) {
    var events = new ArrayList<Event>();
    var rows = new ArrayList<RowChanges>();
    for (EncodedWrite write : writes) {
      events.addAll(write.events);
      rows.addAll(write.rows);
    }
    var append = new Append(id, writer, events);
    return rows.isEmpty() ? append : new RowRequests.Write(append, rows);
  }
}
