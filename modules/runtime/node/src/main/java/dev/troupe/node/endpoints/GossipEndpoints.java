package dev.troupe.node.endpoints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.management.endpoints.LocalActor;
import dev.troupe.membership.emergent.Emergent;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.Gossip.Membership;
import dev.troupe.membership.gossip.Gossip.Traffic;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Profile.Property;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that show this node's gossip membership and set its profile. */
public final class GossipEndpoints {

  record ViewBody(String node, String leader, List<MemberBody> members, TrafficBody traffic) {}

  record TrafficBody(long messages, long bytes, long withheld, Map<String, Long> refused) {}

  record MemberBody(
      String member,
      String status,
      boolean suspect,
      long incarnation,
      long version,
      long joined,
      List<String> roles,
      String release,
      int load,
      Map<String, String> properties) {}

  static final List<Endpoint<GossipEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(ViewBody.class, "/gossip", (gossip, params) -> gossip.answer()),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.put(
                      MemberBody.class,
                      "/gossip/profile",
                      ProfileBody.class,
                      (gossip, params, description) -> gossip.describe(description)))));

  /** The discovery key of a node's emergent leader actor. */
  public static final ProtocolKey<Emergent.Command> EMERGENT =
      new ProtocolKey<>("emergent", Emergent.Command.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final NodeContext node;
  private final LocalActor<Gossip.Command> member;
  private final LocalActor<Emergent.Command> emergent;

  GossipEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    var actors = new ActorClient(system, node, TIMEOUT);
    boolean gossips = settings.gossips();
    String off = node.id() + " does not gossip: troupe.gossip.contacts names no nodes";
    this.node = node;
    this.member = actors.local(Gossip.KEY, "the gossip member").runningIf(gossips, 404, off);
    this.emergent = actors.local(EMERGENT, "the emergent leader").runningIf(gossips, 404, off);
  }

  /** Returns 200 with the view, 404 if gossip is disabled, or 503 if the member is not ready. */
  public CompletionStage<Response> answer() {
    var members = member.query(Gossip.GetMembership::new);
    var traffic = member.query(Gossip.GetTraffic::new);
    var leader = emergent.query(Emergent.GetLeader::new);
    return leader.thenCompose(
        it -> members.thenCombine(traffic, (all, sent) -> view(all, sent, it)));
  }

  /**
   * Replaces this node's properties, and returns 200 with its new entry, or an error as in {@link
   * #answer}.
   *
   * @throws BadRequest if the properties are invalid
   */
  public CompletionStage<Response> describe(ProfileBody description) {
    List<Property> properties = description.asProperties();
    var changed =
        member.query(Gossip.GetMembership::new).thenCompose(it -> set(me(it), properties));
    return changed.thenApply(after -> Response.ok(member(me(after), after)));
  }

  private CompletionStage<Membership> set(Entry own, List<Property> properties) {
    Profile before = own.profile();
    var after = new Profile(before.roles(), before.release(), before.load(), properties);
    node.discovery().peers(Gossip.KEY).tell(node.id(), new Gossip.Describe(after));
    return member.query(Gossip.GetMembership::new);
  }

  private Entry me(Membership membership) {
    return membership.members().find(node.id()).orElseThrow();
  }

  private static Response view(Membership membership, Traffic traffic, Emergent.Leader leader) {
    var refused = new TreeMap<String, Long>();
    traffic.refused().forEach((reason, count) -> refused.put(small(reason), count));
    return Response.ok(
        new ViewBody(
            membership.self().name(),
            leader.leader().map(NodeId::name).orElse(""),
            membership.members().entries().stream()
                .map(entry -> member(entry, membership))
                .toList(),
            new TrafficBody(traffic.messages(), traffic.bytes(), traffic.withheld(), refused)));
  }

  private static MemberBody member(Entry entry, Membership membership) {
    return new MemberBody(
        entry.origin().name(),
        small(entry.status()),
        membership.suspects().contains(entry.origin()),
        entry.incarnation(),
        entry.version(),
        entry.joined(),
        entry.profile().roles(),
        entry.profile().release(),
        entry.profile().load(),
        entry.profile().properties().stream()
            .collect(
                Collectors.toMap(
                    Property::key, Property::value, (first, second) -> second, TreeMap::new)));
  }

  private static String small(Enum<?> name) {
    return name.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
