package dev.troupe.transactions.saga;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * Reads the eight bytes by which a saga that finished in version 0.5 recognizes other data. A shard
 * has only the JSON, so half of them describe its filled fields, and values are compared only if
 * those are equal. Otherwise the start may be a retry after a deploy. The order of elements does
 * not count.
 */
final class EarlierDataDigest {
  /** For data that is not known, or is no JSON. */
  static final long NONE = 0;

  private static final JsonFactory JSON = new JsonFactory();

  private EarlierDataDigest() {}

  static long of(Facts data) {
    var fields = new TreeSet<String>();
    long values = 0;
    var enclosing = new ArrayDeque<Long>();
    try (JsonParser parser = JSON.createParser(data.find(LocalStep.JSON).orElse(""))) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isStructStart()) {
          enclosing.push(values);
          values = 0;
        } else if (token.isStructEnd()) {
          values = enclosing.pop() + (values == 0 ? 0 : checksum(Long.toString(values)));
        } else if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
          String field = pathOf(parser.getParsingContext());
          String entry =
              field
                  + "="
                  + (token.isNumeric()
                      ? parser.getDecimalValue().stripTrailingZeros()
                      : parser.getText());
          fields.add(
              field.startsWith("/@troupe/")
                  ? entry
                  : field); // The codec's metadata has the version.
          values += checksum(entry);
        }
      }
    } catch (IOException e) {
      return NONE;
    }
    return checksum(fields.toString()) << 32 | (values & 0xFFFF_FFFFL);
  }

  /** Returns whether the data is certainly not that of the digest. */
  static boolean contradicts(long digest, Facts data) {
    long other = of(data);
    return digest >>> 32 == other >>> 32 && digest != other;
  }

  private static String pathOf(JsonStreamContext place) {
    return place.inRoot()
        ? ""
        : pathOf(place.getParent()) + "/" + (place.inArray() ? "" : place.getCurrentName());
  }

  private static long checksum(String text) {
    var checksum = new CRC32();
    checksum.update(text.getBytes(StandardCharsets.UTF_8));
    return checksum.getValue();
  }
}
