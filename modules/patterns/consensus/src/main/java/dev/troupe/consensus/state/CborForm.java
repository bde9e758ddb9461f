package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Serializes a state's messages with {@link CborRecords}, and its snapshot as CBOR.
 *
 * <p>From {@link FeatureLevel#LEVEL_2}, a snapshot stores a map with string keys as the array
 * {@code [key, value, key, value]}, unless the map's field or the class that declares it has a
 * {@code JsonDeserialize} annotation. A deserializer that parses the maps of other classes by hand
 * must accept both encodings.
 */
public final class CborForm<S extends ReplicatedState<S>> implements StateForm<S> {

  private final Class<?> image;
  private final CborRecords records;

  /**
   * @param image the class of {@link ReplicatedState#image}, usually that of the state
   * @param protocols the classes whose nested records are the requests and replies
   */
  public CborForm(Class<?> image, Class<?>... protocols) {
    this.image = image;
    var all = Arrays.copyOf(protocols, protocols.length + 1);
    all[protocols.length] = Ask.class;
    this.records = new CborRecords(all);
  }

  @Override
  public byte[] bytes(Object message) {
    return records.bytes(message);
  }

  @Override
  public Optional<byte[]> bytesWithin(Object message, int maxBytes) {
    return records.bytesWithin(message, maxBytes);
  }

  @Override
  public Object message(byte[] bytes) {
    return records.message(bytes);
  }

  @Override
  public void write(Object image, OutputStream to) throws IOException {
    write(image, to, FeatureLevel.INITIAL);
  }

  @Override
  public void write(Object image, OutputStream to, int featureLevel) throws IOException {
    to.write(CborRecords.VERSION);
    (featureLevel >= FeatureLevel.LEVEL_2 ? CborRecords.WITH_ENTRIES : CborRecords.CBOR)
        .writeValue(to, image);
  }

  @Override
  public S read(InputStream from, S empty) throws IOException {
    CborRecords.check(from.read());
    return empty.withImage(CborRecords.CBOR.readValue(from, image));
  }

  /** Serializes a value as a version byte followed by its CBOR encoding as the given type. */
  public static byte[] bytes(Class<?> type, Object value) {
    var bytes = new ByteArrayOutputStream();
    bytes.write(CborRecords.VERSION);
    try {
      CborRecords.CBOR.writerFor(type).writeValue(bytes, value);
    } catch (IOException e) {
      throw new IllegalArgumentException(value + " cannot be encoded: " + e.getMessage(), e);
    }
    return bytes.toByteArray();
  }

  /** Deserializes what {@link #bytes(Class, Object)} has written. */
  public static <T> T value(Class<T> type, byte[] bytes) {
    CborRecords.check(bytes.length == 0 ? -1 : bytes[0]);
    try {
      return CborRecords.CBOR.readValue(bytes, 1, bytes.length - 1, type);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot be read: " + e.getMessage(), e);
    }
  }
}
