package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.workload.Call;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** One application on {@code troupe.conf} that runs all {@link Rows}. */
public final class EveryPattern implements Workload<EveryPattern.Node> {

  /**
   * @param services by the name of their row
   */
  record Node(
      ActorSystem<?> system, Map<String, Row.Service> services, Optional<Invoicing> invoicing) {}

  /**
   * @param isOffered whether the node runs the row
   */
  record Read(boolean isOffered, List<String> effects) {}

  @Override
  public String configResource() {
    return "conformance.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    var config = guardian.getSystem().settings().config();
    var ledger =
        new Ledger(
            config.getString("troupe.scenario.database"), config.getString("conformance.broken"));
    var host = new Host(guardian, ledger);
    var services = new TreeMap<String, Row.Service>();
    for (Row row : Rows.all()) {
      row.start().apply(host).ifPresent(it -> services.put(row.name(), it));
    }
    return new Node(guardian.getSystem(), services, Invoicing.start(host));
  }

  @Override
  public void define(Plan<Node> plan) {
    plan.sharedDatabase("conformance.sql");
    plan.allowFailure(SQLException.class); // an outage of the providers, or a stale token
    Rows.all().forEach(row -> define(plan, row));
    Operator.define(plan);
    Invoicing.define(plan);
  }

  private static void define(Plan<Node> plan, Row row) {
    var request =
        plan.operation(
            row.name(),
            String.class,
            (node, id) ->
                service(node, row)
                    .<CompletionStage<?>>map(it -> it.request().apply(id))
                    .orElseGet(() -> failedStage(new RejectedException("not on this node"))));
    var read =
        plan.operation(
            "read-" + row.name(),
            Ids.class,
            Read.class,
            (node, ids) ->
                service(node, row)
                    .map(it -> it.read().apply(ids.all()).thenApply(all -> new Read(true, all)))
                    .orElseGet(() -> completedStage(new Read(false, List.of()))));
    plan.clients(client -> client.call(request, "r" + client.turn()));
    plan.audit(
        read, run -> List.of(new Ids(run.calls(request).stream().map(Call::argument).toList())));
    plan.expectEventually(
        row.name(),
        run -> {
          var reads = new TreeMap<String, List<String>>();
          run.audited(read).stream()
              .filter(it -> it.result().isOffered())
              .forEach(it -> reads.put(it.node(), it.result().effects()));
          row.check().run(run, run.calls(request), reads);
        });
  }

  private static Optional<Row.Service> service(Node node, Row row) {
    return Optional.ofNullable(node.services().get(row.name()));
  }
}
