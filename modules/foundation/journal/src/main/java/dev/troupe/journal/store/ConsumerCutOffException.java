package dev.troupe.journal.store;

import java.io.IOException;

/** A consumer fell too far behind, so events that it has not seen may have been deleted. */
public final class ConsumerCutOffException extends IOException {

  private static final long serialVersionUID = 1;

  ConsumerCutOffException(String name) {
    this(name, "was too far behind (troupe.journal.consumer-lag)");
  }

  /**
   * For journal plugins.
   *
   * @param reason completes the sentence "consumer NAME ..."
   */
  public ConsumerCutOffException(String name, String reason) {
    super(
        "consumer %s %s, so events that it has not seen may be deleted. Call forget() for it, then rebuild its view"
            .formatted(name, reason));
  }
}
