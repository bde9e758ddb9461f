package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DateDeserializers.SqlDateDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.io.Serial;
import java.sql.Date;
import java.util.regex.Pattern;

/**
 * Keeps the day of a {@link java.sql.Date}. Jackson writes the day in the JVM's time zone, and
 * reads it as midnight in UTC, which west of UTC is on the previous day.
 */
final class SqlDates {
  private static final Pattern DAY =
      Pattern.compile("\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])");

  private SqlDates() {}

  static SimpleModule module() {
    return new SimpleModule("troupe-sql-dates")
        .setDeserializerModifier(
            new BeanDeserializerModifier() {
              @Serial private static final long serialVersionUID = 1;

              @Override
              public JsonDeserializer<?> modifyDeserializer(
                  DeserializationConfig config,
                  BeanDescription bean,
                  JsonDeserializer<?> standard) {
                return standard.getClass() == SqlDateDeserializer.class ? new Reader() : standard;
              }
            });
  }

  /**
   * Returns whether a format has moved a date to another day because it uses another time zone than
   * the JVM. A format that only leaves out the day gives a local midnight.
   */
  static boolean isMovedByZone(Date written, Date read) {
    return !written.toLocalDate().equals(read.toLocalDate())
        && !read.equals(Date.valueOf(read.toLocalDate()));
  }

  /** For a field with a {@code JsonFormat}, Jackson replaces it by its own deserializer. */
  private static final class Reader extends SqlDateDeserializer {
    @Serial private static final long serialVersionUID = 1;

    @Override
    public Date deserialize(JsonParser from, DeserializationContext context) throws IOException {
      String text = from.getText();
      Date value = super.deserialize(from, context);
      // East of UTC, Jackson's instant is on the right day, and equals what 0.6.0 accepted there.
      return DAY.matcher(text).matches() && !value.toString().equals(text)
          ? Date.valueOf(text)
          : value;
    }
  }
}
