package dev.troupe.management.application;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/** The endpoint for the members of the Pekko cluster, including unreachable ones. */
public final class MemberEndpoints {

  record MemberBody(
      String node, String address, String status, boolean reachable, List<String> roles) {}

  /** The prefix of the role that has a node's name. Without one, the host is shown. */
  private static final String ID = "id-";

  public static final List<Endpoint<ActorSystem<?>>> ENDPOINTS =
      List.of(Endpoint.get(MemberBody[].class, "/members", MemberEndpoints::list));

  private MemberEndpoints() {}

  private static CompletionStage<Response> list(ActorSystem<?> system, RequestParams none) {
    if (!system.classicSystem().settings().HasCluster()) {
      throw new RequestFailed(404, "this node is not part of a Pekko cluster");
    }
    var state = Cluster.get(system).state();
    var members = new ArrayList<MemberBody>();
    state.getMembers().forEach(it -> members.add(body(it, !state.getUnreachable().contains(it))));
    return completedStage(Response.ok(members));
  }

  private static MemberBody body(Member member, boolean reachable) {
    var roles = new TreeSet<>(member.getRoles());
    var name =
        roles.stream()
            .filter(it -> it.startsWith(ID))
            .map(it -> it.substring(ID.length()))
            .findFirst();
    roles.removeIf(it -> it.startsWith(ID) || it.startsWith("dc-"));
    return new MemberBody(
        name.or(member.address()::getHost).orElseThrow(),
        member.address().toString(),
        member.status().toString(),
        reachable,
        List.copyOf(roles));
  }
}
