package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import dev.troupe.consensus.replicatedlog.Entry.Blank;
import dev.troupe.consensus.replicatedlog.Entry.Command;
import dev.troupe.consensus.replicatedlog.Entry.NewMembers;
import dev.troupe.consensus.replicatedlog.Entry.NewSession;
import dev.troupe.core.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Serializes entries for the wire and the disk as one flat array, without field names or
 * reflection. The array holds the first index, and then for each entry its term, its kind, its
 * timestamp if the kind says so, and its payload. A command passes through here seven times in a
 * group of three.
 */
final class EntriesCodec {

  private static final int BLANK = 0;
  private static final int SESSION = 1;
  private static final int COMMAND = 2;
  private static final int MEMBERS = 3;

  /**
   * A configuration above the initial feature level. Builds that predate feature levels fail on
   * this kind; under {@link #MEMBERS} they would drop the level and diverge silently.
   */
  private static final int MEMBERS_WITH_LEVEL = 4;

  /** Added to the kind of an entry that has a timestamp. */
  private static final int TIMED = 8;

  private EntriesCodec() {}

  /** Writes entries with consecutive indexes. */
  static final class Writer extends JsonSerializer<List<Entry>> {
    @Override
    public void serialize(List<Entry> entries, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      to.writeStartArray();
      if (!entries.isEmpty()) {
        to.writeNumber(entries.getFirst().index());
      }
      for (Entry entry : entries) {
        to.writeNumber(entry.term());
        switch (entry.payload()) {
          case Blank blank -> kind(BLANK, entry, to);
          case NewSession session -> kind(SESSION, entry, to);
          case Command command -> {
            kind(COMMAND, entry, to);
            to.writeNumber(command.session());
            to.writeNumber(command.sequence());
            to.writeBinary(command.bytes().array());
          }
          case NewMembers(Members members) -> {
            boolean initial = members.featureLevel() == FeatureLevel.INITIAL;
            kind(initial ? MEMBERS : MEMBERS_WITH_LEVEL, entry, to);
            provider.defaultSerializeValue(members, to);
          }
        }
      }
      to.writeEndArray();
    }

    private static void kind(int kind, Entry entry, JsonGenerator to) throws IOException {
      if (entry.moment() == 0) {
        to.writeNumber(kind);
      } else {
        to.writeNumber(kind + TIMED);
        to.writeNumber(entry.moment());
      }
    }
  }

  /** Also reads the earlier format, an array of objects. */
  static final class Reader extends JsonDeserializer<List<Entry>> {
    @Override
    public List<Entry> deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      if (!from.isExpectedStartArrayToken()) {
        context.reportInputMismatch(this, "entries are an array, not %s", from.currentToken());
      }
      var entries = new ArrayList<Entry>();
      JsonToken first = from.nextToken();
      if (first == JsonToken.START_OBJECT) {
        do {
          entries.add(context.readValue(from, Entry.class));
        } while (from.nextToken() != JsonToken.END_ARRAY);
      } else if (first != JsonToken.END_ARRAY) {
        long index = from.getLongValue();
        while (from.nextToken() != JsonToken.END_ARRAY) {
          long term = from.getLongValue();
          int kind = (int) next(from);
          long millis = kind >= TIMED ? next(from) : 0;
          entries.add(new Entry(index++, term, payload(kind % TIMED, from, context), millis));
        }
      }
      return entries;
    }

    private Entry.Payload payload(int kind, JsonParser from, DeserializationContext context)
        throws IOException {
      return switch (kind) {
        case BLANK -> new Blank();
        case SESSION -> new NewSession();
        case COMMAND -> new Command(next(from), next(from), bytes(from));
        case MEMBERS, MEMBERS_WITH_LEVEL -> {
          from.nextToken();
          yield new NewMembers(context.readValue(from, Members.class));
        }
        default -> context.reportInputMismatch(this, "no entry is of kind %d", kind);
      };
    }

    private static long next(JsonParser from) throws IOException {
      from.nextToken();
      return from.getLongValue();
    }

    private static Bytes bytes(JsonParser from) throws IOException {
      from.nextToken();
      return new Bytes(from.getBinaryValue());
    }
  }
}
