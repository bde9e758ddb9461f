package dev.troupe.journal.rows;

import dev.troupe.journal.store.ByteSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.persistence.PersistentRepr;
import org.apiguardian.api.API;

/**
 * An event of {@link #idFor}, in which a migration carries some of an id's rows to another journal.
 * The id's actor imports them there.
 *
 * @param version of the rows when these were read
 */
@API(status = API.Status.INTERNAL)
public record CopiedRows(long version, List<Row> rows, boolean last) {
  public static String idFor(String owner) {
    return "troupe-rows|" + owner.replace('|', '/');
  }

  /** Returns the stored event. Every actor system has a serializer for a byte array. */
  public byte[] encode() {
    var to = new ByteSink().putLong(version).putByte(last ? 1 : 0);
    rows.forEach(it -> to.putText(it.key()).putBytes(it.value()).putVarLong(it.epoch()));
    return to.toArray();
  }

  public static CopiedRows decode(PersistentRepr event) {
    var from = ByteBuffer.wrap((byte[]) event.payload());
    long version = from.getLong();
    boolean last = from.get() == 1;
    var rows = new ArrayList<Row>();
    while (from.hasRemaining()) {
      rows.add(new Row(ByteSink.text(from), ByteSink.bytes(from), ByteSink.varLong(from)));
    }
    return new CopiedRows(version, rows, last);
  }
}
