package dev.troupe.simulation.pekko.serialization;

import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.typesafe.config.Config;
import java.io.IOException;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.apache.pekko.serialization.jackson.JacksonSerializer;
import org.apiguardian.api.API;

/**
 * A fast path for one message class through a Jackson serializer of Pekko. The serializer spends
 * most of its time checking, for every message, that the class is allowed. So only the first
 * message goes through it; later ones use its mapper directly, unless the serializer would do more
 * than that.
 */
@API(status = API.Status.INTERNAL)
public final class JacksonCodec {

  private final JacksonSerializer serializer;
  private final String manifest;
  private final boolean bound;
  private final ObjectWriter
      writer; // null, like the reader, if the serializer does more than call the mapper
  private final ObjectReader reader;
  private boolean written;
  private boolean read;

  /**
   * @param own the serialization of any node, since all have the same configuration
   */
  public JacksonCodec(JacksonSerializer serializer, Object message, Serialization own) {
    Class<?> type = message.getClass();
    this.serializer = serializer;
    this.manifest = serializer.manifest(message);
    this.bound = !Copies.arePlain(type);
    boolean direct = manifest.equals(type.getName()) && isDirect(serializer, own);
    this.writer = direct ? serializer.objectMapper().writerFor(type) : null;
    this.reader = direct ? serializer.objectMapper().readerFor(type) : null;
  }

  /**
   * Returns whether the serializer neither compresses nor reads another class than the manifest's.
   */
  private static boolean isDirect(JacksonSerializer serializer, Serialization own) {
    Config settings =
        JacksonObjectMapperProvider.configForBinding(
            serializer.bindingName(), own.system().settings().config());
    return settings.getString("compression.algorithm").equals("off")
        && settings.getBoolean("type-in-manifest")
        && settings.getString("deserialization-type").isEmpty();
  }

  /**
   * Returns whether such messages can hold actor references, whose encoding depends on the node.
   */
  public boolean isBound() {
    return bound;
  }

  public byte[] write(Object message) throws IOException {
    if (writer != null && written) {
      return writer.writeValueAsBytes(message);
    }
    written = true;
    return serializer.toBinary(message);
  }

  public Object read(byte[] bytes) throws IOException {
    if (reader != null && read) {
      return reader.readValue(bytes);
    }
    Object message = serializer.fromBinary(bytes, manifest);
    read = true;
    return message;
  }
}
