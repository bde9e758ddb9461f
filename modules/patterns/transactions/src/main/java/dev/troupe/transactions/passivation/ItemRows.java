package dev.troupe.transactions.passivation;

import dev.troupe.journal.rows.Row;
import dev.troupe.transactions.passivation.Passivation.Item;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The stored form of items. The value of a row is the item's due time (8 bytes), and then its
 * bytes.
 */
final class ItemRows {
  static final String IDLE = "i";
  static final String FINISHED = "f";

  /** Followed by the due time in 16 hexadecimal digits, and the item's key. */
  static final String TIMER = "t";

  private static final int TIMER_PREFIX_LENGTH = 17;

  private ItemRows() {}

  static List<Row> idle(Item item) {
    var row = new Row(IDLE + item.key(), value(item), Row.PERMANENT);
    return item.due() == Long.MAX_VALUE
        ? List.of(row)
        : List.of(row, new Row(timersAt(item.due()) + item.key(), new byte[0], Row.PERMANENT));
  }

  static Row finished(Item item, long epoch) {
    return new Row(FINISHED + item.key(), value(item), epoch);
  }

  private static byte[] value(Item item) {
    return ByteBuffer.allocate(Long.BYTES + item.value().length)
        .putLong(item.due())
        .put(item.value())
        .array();
  }

  static Item item(Row row) {
    return new Item(
        row.key().substring(1),
        Arrays.copyOfRange(row.value(), Long.BYTES, row.value().length),
        ByteBuffer.wrap(row.value()).getLong());
  }

  static String timersAt(long due) {
    return TIMER + HexFormat.of().toHexDigits(Math.max(0, due));
  }

  static long dueOf(Row timer) {
    return HexFormat.fromHexDigitsToLong(timer.key(), 1, TIMER_PREFIX_LENGTH);
  }

  static String idleKeyOf(Row timer) {
    return IDLE + timer.key().substring(TIMER_PREFIX_LENGTH);
  }
}
