package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.membership.Membership;
import dev.troupe.workload.Call;
import dev.troupe.workload.Run;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The rows of heartbeats and gossip. They have no effects, so the audit reads each node's view. */
final class MembershipRows {
  private static final String HEARTBEATS = "troupe.heartbeat.nodes";

  private MembershipRows() {}

  static List<Row> all() {
    return List.of(
        Row.of("phi", MembershipRows::trusted, "Heartbeat", "Phi Accrual Failure Detector")
            .onlyOn(HEARTBEATS)
            .checkedBy(Row::listsTheNodes),
        Row.of("gossip", MembershipRows::zone, "Gossip Dissemination")
            .checkedBy(Row::listsTheNodes),
        Row.of("emergent", MembershipRows::leader, "Emergent Leader")
            .checkedBy(MembershipRows::oneLeads));
  }

  private static Row.Service trusted(Host host) {
    var membership = Membership.get(host.system());
    List<String> peers = host.system().settings().config().getStringList(HEARTBEATS);
    Function<String, CompletionStage<String>> unlessAvoided =
        peer ->
            peer.equals(host.name())
                ? completedStage(peer)
                : membership.phi(peer).thenApply(phi -> phi.isEmpty() || phi.get() > 3 ? "" : peer);
    return Row.Service.showing(() -> Rows.each(peers, unlessAvoided));
  }

  private static Row.Service zone(Host host) {
    var membership = Membership.get(host.system());
    membership.publish("zone", "eu");
    return Row.Service.showing(
        () ->
            membership
                .current()
                .thenApply(
                    snapshot ->
                        snapshot.members().stream()
                            .filter(it -> "eu".equals(it.values().get("zone")) && !it.suspected())
                            .map(Membership.Member::node)
                            .toList()));
  }

  private static Row.Service leader(Host host) {
    var membership = Membership.get(host.system());
    return Row.Service.showing(
        () -> membership.current().thenApply(it -> it.leads() ? List.of(host.name()) : List.of()));
  }

  private static void oneLeads(
      Run run, List<Call<String, Void>> requests, SortedMap<String, List<String>> reads) {
    List<String> leaders = reads.values().stream().flatMap(List::stream).toList();
    run.check(leaders.size() == 1, "the leaders are %s", leaders);
  }
}
