package dev.troupe.demos.invoicing;

import dev.troupe.coordination.fencing.Ledger.Invoice;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.demos.ClientName;
import dev.troupe.management.api.BadRequest;

/**
 * The body of {@code POST /invoices}.
 *
 * @param client the client's name: at most 64 letters, digits, {@code -}, {@code _} and {@code .}
 * @param sequence 1, 2, 3, ... for each new invoice of that client; a retry reuses its number
 * @param customer the customer to bill; at most 256 characters
 * @param cents the amount; more than 0
 */
public record InvoiceRequest(String client, long sequence, String customer, long cents) {

  /**
   * @throws BadRequest naming the invalid field
   */
  Invoice invoice() {
    if (customer == null) {
      throw new BadRequest("customer: use 1 to 256 characters");
    }
    ClientName.checkNew(client);
    try {
      return new Invoice(new RequestKey(client, sequence), customer, cents);
    } catch (IllegalArgumentException e) {
      throw new BadRequest(e.getMessage());
    }
  }
}
