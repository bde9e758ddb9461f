package dev.troupe.node;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.UnusableDataException;
import dev.troupe.log.wal.CorruptLogException;
import java.nio.charset.CharacterCodingException;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Separates the failures that a restart would repeat from those that can pass, such as a failed
 * lookup, a locked folder or a full disk. A service manager never restarts a node after exit code
 * 2, so a failure of the network or the disk gets that code only if the data is proven unusable.
 */
final class StartFailures {

  /** Marks a {@link SettingsException}, which is final, as a failure that can pass. */
  private static final class Transient extends Exception {
    private static final long serialVersionUID = 1;

    Transient(Throwable cause) {
      super(cause);
    }
  }

  private StartFailures() {}

  /** Returns the exception for an address or a file that the node failed to use. */
  static SettingsException of(String message, Throwable cause) {
    var failure = new SettingsException(message);
    failure.initCause(isInTheData(cause) ? cause : new Transient(cause));
    return failure;
  }

  /** Returns the exit code for a {@link SettingsException} or corrupt data, however wrapped. */
  static int exitCode(Throwable failure) {
    return causes(failure).anyMatch(Transient.class::isInstance) ? 1 : 2;
  }

  private static boolean isInTheData(Throwable failure) {
    return causes(failure)
        .anyMatch(
            it ->
                it instanceof CorruptLogException
                    || it instanceof CorruptFileException
                    || it instanceof UnusableDataException
                    || it instanceof CharacterCodingException);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }
}
