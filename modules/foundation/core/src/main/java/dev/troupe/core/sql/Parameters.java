package dev.troupe.core.sql;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Calendar;
import java.util.Date;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the types that H2 accepts as parameters, and PostgreSQL's driver does not. */
final class Parameters {
  /** Text that PostgreSQL parses as whichever type the statement needs. */
  record Untyped(String text) {}

  private Parameters() {}

  static void bind(PreparedStatement statement, int index, @Nullable Object value)
      throws SQLException {
    boolean isConverted = value != null && Sql.isPostgres(statement.getConnection());
    switch (isConverted ? converted(value) : value) {
      case null -> statement.setObject(index, null);
      case Untyped(String text) -> statement.setObject(index, text, Types.OTHER);
      case InputStream bytes -> statement.setBinaryStream(index, bytes);
      case Reader text -> statement.setCharacterStream(index, text);
      case Object[] array when isConverted -> bindArray(statement, index, array);
      case Object other -> statement.setObject(index, other);
    }
  }

  @SuppressWarnings("JavaUtilDate") // The application chooses the types.
  private static @Nullable Object converted(@Nullable Object value) {
    return switch (value) {
      case Instant it -> it.atOffset(ZoneOffset.UTC);
      case ZonedDateTime it -> it.toOffsetDateTime();
      case Calendar it -> LocalDateTime.ofInstant(it.toInstant(), it.getTimeZone().toZoneId());
      case Date it when it.getClass() == Date.class -> converted(it.toInstant());
      case BigInteger it -> new BigDecimal(it);
      case Duration it -> new Untyped(it.toString());
      case Period it -> new Untyped(it.toString());
      case null, default -> value;
    };
  }

  private static void bindArray(PreparedStatement statement, int index, Object[] array)
      throws SQLException {
    try {
      statement.setObject(index, array);
    } catch (SQLException unsupportedElements) {
      statement.setObject(index, literal(array), Types.OTHER);
    }
  }

  private static String literal(@Nullable Object element) {
    return switch (converted(element)) {
      case null -> "NULL";
      case Object[] array ->
          Stream.of(array).map(Parameters::literal).collect(Collectors.joining(",", "{", "}"));
      case byte[] bytes -> literal("\\x" + HexFormat.of().formatHex(bytes));
      case OffsetDateTime time -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
      case Untyped(String text) -> literal(text);
      case Object other -> '"' + other.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    };
  }
}
