package com.example;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.extension.Troupe;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** A job charges each customer at a fake provider. {@code charges.mistake} plants a bug. */
final class Charges implements Workload<Charges.Node> {

  record Node(JobQueue<String> queue, String database) {
    void charge(String key, String customer) throws SQLException {
      try (var connection = DriverManager.getConnection(database);
          var merge = connection.prepareStatement("MERGE INTO charges KEY (id) VALUES (?, ?)")) {
        merge.setString(1, key);
        merge.setString(2, customer);
        merge.executeUpdate();
      }
    }

    int duplicates() {
      String query = "SELECT COUNT(*) - COUNT(DISTINCT customer) FROM charges";
      try (var connection = DriverManager.getConnection(database);
          var select = connection.prepareStatement(query);
          var rows = select.executeQuery()) {
        rows.next();
        return rows.getInt(1);
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @Override
  public String configResource() {
    return "charges.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    var system = guardian.getSystem();
    String mistake = system.settings().config().getString("charges.mistake");
    var node =
        new Node(
            CoordinationService.get(system).jobQueue("charges", String.class),
            system.settings().config().getString("troupe.scenario.database"));
    node.queue.handle(
        job -> {
          String customer = job.payload();
          node.charge(
              mistake.equals("new-key") ? UUID.randomUUID().toString() : customer, customer);
          Troupe.get(system).node().trace().emit("charged", "customer", customer);
          // The provider's reply is in flight.
          Thread.sleep(Duration.ofMillis(mistake.equals("slow") ? 20_000 : 200));
        });
    return node;
  }

  @Override
  public void define(Plan<Node> plan) {
    plan.sharedDatabase("charges.sql");
    var order = plan.operation("order", String.class, (node, id) -> node.queue.enqueue(id, id));
    var duplicates =
        plan.query("duplicates", Integer.class, node -> completedFuture(node.duplicates()));
    plan.clients(client -> client.call(order, "c" + client.turn()));
    plan.audit(duplicates);
    plan.expect(
        "charged-once",
        run -> {
          int count = run.audited(duplicates).getLast().result();
          run.check(count == 0, "%d customers were charged twice", count);
        });
  }
}
