package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.troupe.core.Cbor;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The form of a group in a backup: a sequence of CBOR values, each a snapshot or consecutive
 * entries. Concatenating two transcripts gives another. Stored, so its names must not change.
 */
@API(status = API.Status.INTERNAL)
public record Transcript(Optional<Snapshot> snapshot, @Entries List<Entry> entries) {

  private static final ObjectMapper CBOR =
      CBORMapper.builder(Cbor.factory())
          .addModule(new Jdk8Module())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  public byte[] bytes() throws IOException {
    return CBOR.writeValueAsBytes(this);
  }

  /** Passes each value of a stream to the visitor. */
  public static void read(InputStream in, Consumer<Transcript> visitor) throws IOException {
    try (MappingIterator<Transcript> values = CBOR.readerFor(Transcript.class).readValues(in)) {
      while (values.hasNextValue()) {
        visitor.accept(values.nextValue());
      }
    }
  }
}
