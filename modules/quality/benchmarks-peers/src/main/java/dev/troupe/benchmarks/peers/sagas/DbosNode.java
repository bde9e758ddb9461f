package dev.troupe.benchmarks.peers.sagas;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.peers.contest.Clients;

/** An application on DBOS with default settings, and its clients. */
public final class DbosNode {

  /** DBOS intercepts the calls of an interface. */
  public interface Orders {
    int place(int data);
  }

  public record DurableOrders(DBOS dbos) implements Orders {
    @Workflow
    @Override
    public int place(int data) {
      SagaNode.STEPS.forEach(step -> dbos.runStep(() -> {}, step));
      return data;
    }
  }

  private DbosNode() {}

  /** The argument is the URL of a database that needs no password. */
  public static void main(String[] arguments) {
    var dbos =
        new DBOS(
            DBOSConfig.defaults("sagas")
                .withDatabaseUrl(arguments[0])
                .withDbUser("troupe")
                .withDbPassword("unused"));
    Orders orders = dbos.registerProxy(Orders.class, new DurableOrders(dbos));
    dbos.launch();
    ChildJvm.serve(words -> Clients.serve(words, () -> orders.place(1) == 1));
  }
}
