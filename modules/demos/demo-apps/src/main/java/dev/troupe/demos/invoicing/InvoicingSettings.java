package dev.troupe.demos.invoicing;

import com.typesafe.config.Config;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;

/**
 * The settings under {@code troupe.invoicing}; see {@code reference.conf}.
 *
 * @param batchSize the maximum batch size; a batch starts when this many invoices are due
 * @param batchDelay a batch also starts when an invoice has been due for this long
 * @param pace the time to render one invoice
 * @param pollInterval the time between polls for due invoices
 * @param retryInterval the time after which a request without a reply is resent
 */
record InvoicingSettings(
    int batchSize,
    Duration batchDelay,
    Duration pace,
    Duration pollInterval,
    Duration retryInterval) {

  /** Returns the request timeout. It spans several retries, so that a late reply still counts. */
  Duration timeout() {
    return retryInterval.multipliedBy(10);
  }

  /**
   * @throws SettingsException if a value is invalid; it names the key
   */
  static InvoicingSettings from(Config config) {
    var keys = new Keys(config);
    var millisecond = Duration.ofMillis(1);
    return new InvoicingSettings(
        keys.integer("troupe.invoicing.batch-size", 1, Ledger.MOST_PER_ANSWER),
        keys.duration("troupe.invoicing.batch-delay", Duration.ZERO),
        keys.duration("troupe.invoicing.pace", millisecond),
        keys.duration("troupe.invoicing.poll-interval", millisecond),
        keys.duration("troupe.invoicing.retry-interval", millisecond));
  }
}
