package dev.troupe.cli.up;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.cli.support.Installation;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.Job;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The scripts that the flags of {@code troupe up} stand for, with commands to try on each. */
public enum DemoCluster {
  INVOICES(
      "Invoices",
      "Fencing Token",
      "zombie-leader",
      """
      Try:    curl %1$s/leader
              curl %1$s/peers
              curl %1$s/gossip
              curl -X PUT -d '{"properties":{"zone":"a"}}' %1$s/gossip/profile
              curl -d '{"client":"me","sequence":1,"customer":"Ada","cents":1200}' %1$s/invoices
              curl %1$s/ledger
      """),
  BLACK_FRIDAY(
      "Black Friday",
      "Hinted Handoff",
      "black-friday",
      """
      Try:    curl -d '{"item":"anvil"}' %1$s/carts/ada/items
              curl %1$s/carts/ada
              curl -d '{"address":"1 Main Street"}' %1$s/carts/ada/checkout     # Atlantis is refused, and refunded
              curl %1$s/carts/ada/order
              kill node-2     (type this here; undo it with: restart node-2)
      """),
  SHOP("A shop", "Saga, orchestrated", "order-saga", Hints.SHOP),
  MOVING_SHOP(
      "A shop that moves",
      "Saga, orchestrated",
      "lost-home",
      Hints.SHOP
          + """
                    kill node-2    (its orders go on elsewhere; back by: restart node-2)
            """),
  STORE(
      "A store",
      "Quorum Reads and Writes",
      "down-for-a-while",
      nodes ->
          "troupe.store.ring = agreed, troupe.replicated-log.groups.coordination.voters = "
              + nodes.stream().limit(3).toList(),
      """
      Try:    export TROUPE_NODE=%1$s
              %2$s store put cart ale
              %2$s store put cart bread     # knows of no other: now they are siblings
              %2$s store get cart
              %2$s store put cart 'ale, bread' --context CONTEXT
              kill node-2     (type this here; undo it with: restart node-2)
              %2$s store hints
              %2$s store ring     # then Ctrl-C, and the same with --data FOLDER and more --nodes
              curl '%1$s/store/cart?level=one'
      """),
  REGISTERS(
      "Registers",
      "Replicated Log",
      "torn-cluster",
      """
      Try:    curl -X PUT -d '{"value":"red"}' %1$s/registers/colour
              curl '%1$s/registers/colour?read=lease'      # or linearizable, bounded:500ms, local
              curl -d '{"expect":"red","value":"blue"}' %1$s/registers/colour/compare-and-set
              curl %1$s/groups/registers
              curl -d '{"to":"node-2"}' %1$s/groups/registers/leader
              curl -X DELETE %1$s/groups/registers/members/node-3
              curl -X PUT '%1$s/groups/registers/members/node-3?as=learner'      # then as=voter
              kill node-2     (type this here; undo it with: restart node-2)
      """),
  COORDINATION(
      "Coordination",
      "Distributed Lock",
      "paused-holder",
      nodes ->
          """
          troupe.coordination.timeout = 10s
          # These fit the nodes' heap of 128 MiB.
          troupe.coordination { max-bytes = 5000000, history-bytes = 2000000 }
          troupe.replicated-log { snapshot-every-bytes = 4000000, trailing-entries = 100 }
          """,
      """
      Try:    export TROUPE_NODE=%1$s
              %2$s lock acquire nightly -- sh -c 'echo "my token is $TROUPE_TOKEN"; sleep 60'
              %2$s lock show nightly     # in another window; there, acquire it too, and end the first
              curl -N -H 'Accept: text/event-stream' '%1$s/changes?prefix=app/'
              curl -d '{"lease":0,"when":[],"then":[{"key":"app/colour","value":"red"}]}' %1$s/keys
              curl -d '{"payload":"mail Ada"}' %1$s/jobs/mails
              curl '%1$s/jobs/mails'
              curl -X POST '%1$s/limits/mails/permits?per_second=1'     # a few times, quickly
              kill node-2     (type this here; undo it with: restart node-2)
      """);

  /** Suggestions that several applications share. */
  private static final class Hints {
    private static final String SHOP =
        """
        Try:    curl -d '{"client":"me","sequence":1,"item":"anvil","count":2,"card":"4711","address":"1 Main Street"}' %1$s/orders
                curl %1$s/orders/me/1
                curl %1$s/stock
                curl %1$s/payments
                curl %1$s/payments/by-day
                curl %1$s/shipments
                %2$s saga list --node %1$s
        """;
  }

  /** The number of gossip contacts. */
  private static final int CONTACTS = 3;

  private final String title;

  /** The script whose workload the nodes run. */
  final String scenario;

  /** The pattern that the live page shows first. */
  private final String pattern;

  private final Function<List<String>, String> settings;
  private final String hints;

  DemoCluster(String title, String pattern, String scenario, String hints) {
    this(title, pattern, scenario, nodes -> "", hints);
  }

  /**
   * @param settings returns HOCON, given the names of the nodes
   */
  DemoCluster(
      String title,
      String pattern,
      String scenario,
      Function<List<String>, String> settings,
      String hints) {
    this.title = title;
    this.pattern = pattern;
    this.scenario = scenario;
    this.settings = settings;
    this.hints = hints;
  }

  Launch launch(int nodes) {
    Script script = Scripts.named(scenario, Installation.scenarios()).withNodes(nodes);
    Job job = JobRegistry.job(script);
    List<String> ids = job.nodes(nodes).stream().map(NodeSpec::id).toList();
    boolean isApplication = job.application().isPresent();
    Config own = ConfigFactory.parseString(settings.apply(ids));
    return new Launch(
        script,
        isApplication ? own : own.withFallback(membership(ids)),
        title,
        pattern,
        hints,
        isApplication);
  }

  /** Enables gossip, and heartbeats if there is more than one node. */
  private static Config membership(List<String> ids) {
    return ConfigFactory.parseMap(
        Map.of(
            "troupe.heartbeat.nodes",
            ids.size() > 1 ? ids : List.of(),
            "troupe.gossip.contacts",
            ids.stream().limit(CONTACTS).toList()));
  }

  /**
   * Returns a scenario script with these manual faults, and this application's workload, checkers
   * and twin.
   */
  public String script(int nodes, List<Fault> faults) {
    return launch(nodes).byHand(faults);
  }
}
