package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DateDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.DateSerializer;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import java.io.IOException;
import java.io.Serial;
import java.sql.Timestamp;
import java.util.Date;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Keeps the digits of a {@link Timestamp} below the millisecond, in Jackson's default format.
 * Earlier releases skip those digits when they read.
 */
final class Timestamps {
  private static final int NANOS_PER_MILLI = 1_000_000;
  private static final Pattern NANOS = Pattern.compile("T\\d\\d:\\d\\d:\\d\\d\\.(\\d{9})(?!\\d)");

  private Timestamps() {}

  static SimpleModule module() {
    return new SimpleModule("troupe-timestamps")
        .setSerializerModifier(
            new BeanSerializerModifier() {
              @Serial private static final long serialVersionUID = 1;

              @Override
              public JsonSerializer<?> modifySerializer(
                  SerializationConfig config, BeanDescription bean, JsonSerializer<?> standard) {
                return bean.getBeanClass() == Timestamp.class
                        && standard.equals(DateSerializer.instance)
                    ? new Writer()
                    : standard;
              }
            })
        .setDeserializerModifier(
            new BeanDeserializerModifier() {
              @Serial private static final long serialVersionUID = 1;

              @Override
              public JsonDeserializer<?> modifyDeserializer(
                  DeserializationConfig config,
                  BeanDescription bean,
                  JsonDeserializer<?> standard) {
                return standard.getClass() == DateDeserializers.TimestampDeserializer.class
                    ? new Reader()
                    : standard;
              }
            });
  }

  /** For a field with a {@code JsonFormat}, Jackson replaces it by its own serializer. */
  private static final class Writer extends DateSerializer {
    @Serial private static final long serialVersionUID = 1;

    @Override
    public void serialize(Date value, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      int nanos = ((Timestamp) value).getNanos();
      if (nanos % NANOS_PER_MILLI != 0
          && !_asTimestamp(provider)
          && provider.getAttribute(HelperMethods.INCLUDED) == null // the form of release 0.4
          && provider.getConfig().getDateFormat() instanceof StdDateFormat format) {
        to.writeString(
            format
                .clone()
                .format(value)
                .replaceFirst("\\.\\d{3}", String.format(Locale.ROOT, ".%09d", nanos)));
      } else {
        super.serialize(value, to, provider);
      }
    }
  }

  private static final class Reader extends DateDeserializers.TimestampDeserializer {
    @Serial private static final long serialVersionUID = 1;

    @Override
    public Timestamp deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      var nanos = NANOS.matcher(from.getText());
      Timestamp value = super.deserialize(from, context);
      if (nanos.find()) {
        value.setNanos(Integer.parseInt(nanos.group(1)));
      }
      return value;
    }
  }
}
