package dev.troupe.scenarios.fencing;

import static dev.troupe.harness.support.Tooling.JSON;
import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.demos.invoicing.InvoiceRequest;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Clients that submit invoices, and read the whole ledger at the end.
 *
 * <p>In the history an invoice is {@code CLIENT/SEQUENCE}. These clients never retry.
 */
final class InvoicingClients extends FixedRateClients {

  private static final String[] CUSTOMERS = {"Ada", "Barbara", "Edsger", "Grace", "Leslie", "Tony"};

  InvoicingClients(ClientContext context) {
    super(context, new LedgerReader(context));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    String customer = CUSTOMERS[random.nextInt(CUSTOMERS.length)];
    long cents = 100 + random.nextInt(99_900);
    return caller ->
        submit(caller, new InvoiceRequest(caller.name(), caller.next(), customer, cents));
  }

  private static void submit(Caller caller, InvoiceRequest invoice) {
    caller.ask(
        "submit",
        object()
            .put("invoice", invoice.client() + "/" + invoice.sequence())
            .put("customer", invoice.customer())
            .put("cents", invoice.cents()),
        Question.post("submit", "/invoices", JSON.valueToTree(invoice)),
        reply -> reply.with(202),
        accepted -> caller.ok());
  }
}
