package dev.troupe.cli.log;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.cli.support.TextFormat;
import dev.troupe.core.Cbor;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.StoredEvent;
import dev.troupe.journal.store.StoredEvent.Content;
import dev.troupe.journal.tools.EventLine;
import dev.troupe.journal.tools.JournalView;
import dev.troupe.log.segment.Damage;
import dev.troupe.log.segment.LogVerifier;
import dev.troupe.log.wal.CorruptLogException;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/** Prints events and records in readable form, one per line. */
final class LogDump implements JournalView.Visitor {

  private static final int SHOWN_CHARS = 100;
  private static final ObjectMapper CBOR = new ObjectMapper(Cbor.factory());

  private final PrintWriter out;
  private final Optional<String> id;
  private final long limit;
  private long shown;
  private boolean damaged;

  /**
   * @param id the persistence id to show; empty for all
   */
  LogDump(PrintWriter out, Optional<String> id, long limit) {
    this.out = out;
    this.id = id;
    this.limit = limit;
  }

  boolean isEmpty() {
    return shown == 0;
  }

  /** The exit code. */
  int end() {
    out.flush();
    return damaged ? 1 : 0;
  }

  @Override
  public boolean event(long position, EventLine.Event line) {
    StoredEvent event = line.event();
    Content payload = event.payload();
    return show(
        "%d  %s  #%d  %s  %s%d %s  %,d bytes  %s"
            .formatted(
                position,
                line.persistenceId(),
                line.sequenceNr(),
                event.timestamp() == 0 ? "-" : Instant.ofEpochMilli(event.timestamp()),
                event.tags().isEmpty() ? "" : event.tags() + "  ",
                payload.serializerId(),
                payload.manifest(),
                payload.bytes().length,
                text(payload)));
  }

  @Override
  public boolean damaged(long position, CorruptLogException damage) {
    damaged = true;
    return show(
        "%d  damaged: %s, position %d".formatted(position, damage.file(), damage.position()));
  }

  /** Prints all intact records, in file order. */
  int files(LogFolder folder) throws IOException {
    var report =
        LogVerifier.verify(
            folder.storage(),
            (offset, record) -> {
              if (shown >= limit) {
                return;
              }
              if (folder.isJournal()) {
                record(offset, JournalRecord.decode(record));
              } else {
                show("%d  %,d bytes  %s".formatted(offset, record.remaining(), text(record)));
              }
            });
    for (Damage damage : report.damages()) {
      out.println("%s, position %d: %s".formatted(damage.file(), damage.position(), damage.what()));
      damaged |= !damage.tornTail();
    }
    return end();
  }

  private void record(long offset, JournalRecord record) throws IOException {
    if (id.isPresent() && !id.get().equals(record.persistenceId())) {
      return;
    }
    if (record instanceof JournalRecord.Deletion deletion) {
      show(
          "%d  %s  deleted up to #%d"
              .formatted(offset, deletion.persistenceId(), deletion.deletedTo()));
    }
    if (record instanceof JournalRecord.Erasure erasure) {
      show("%d  %s  erased".formatted(offset, erasure.persistenceId()));
    }
    for (EventLine.Event event : JournalView.events(record)) {
      if (shown < limit) {
        event(offset, event);
      }
    }
  }

  /** Prints a line, and returns whether the limit allows another. */
  private boolean show(String line) {
    out.print(TextFormat.clean(line) + "\n");
    shown++;
    return shown < limit;
  }

  private static String text(ByteBuffer record) {
    byte[] bytes = new byte[record.remaining()];
    record.get(bytes);
    return text(new Content(0, "", bytes));
  }

  private static String text(Content content) {
    return Texts.cut(
        content.text().or(() -> cbor(content.bytes())).orElse("(binary)"), SHOWN_CHARS);
  }

  /** Only objects and arrays: any byte is a number in CBOR. */
  private static Optional<String> cbor(byte[] bytes) {
    try (var parser = CBOR.createParser(bytes)) {
      JsonNode json = parser.readValueAsTree();
      boolean isAll = json != null && json.isContainerNode() && parser.nextToken() == null;
      return isAll ? Optional.of(json.toString()) : Optional.empty();
    } catch (IOException another) {
      return Optional.empty();
    }
  }
}
