package dev.troupe.log.storage;

import java.io.IOException;
import org.apiguardian.api.API;

/** The files were read, but are incomplete or in another format. Reading them again cannot help. */
@API(status = API.Status.INTERNAL)
public final class UnusableDataException extends IOException {

  private static final long serialVersionUID = 1;

  public UnusableDataException(String message) {
    super(message);
  }

  public UnusableDataException(String message, Throwable cause) {
    super(message, cause);
  }
}
