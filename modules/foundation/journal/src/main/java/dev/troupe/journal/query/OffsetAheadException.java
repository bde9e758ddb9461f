package dev.troupe.journal.query;

import java.io.Serial;
import org.apiguardian.api.API;

/**
 * An offset is past the end of the journal, but new writes will reach it. The journal would then
 * accept it, so a consumer must remember that it was rejected.
 */
@API(status = API.Status.INTERNAL)
public final class OffsetAheadException extends IllegalArgumentException {
  @Serial private static final long serialVersionUID = 1;

  public OffsetAheadException(String message) {
    super(message);
  }
}
