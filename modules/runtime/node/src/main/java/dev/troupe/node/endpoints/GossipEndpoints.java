package dev.troupe.node.endpoints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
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

  private final ActorClient actors;
  private final NodeId self;

  private final boolean gossips;

  GossipEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.self = node.id();
    this.gossips = settings.gossips();
    if (gossips) { // start discovery now, so that it is ready for the first request
      actors.discover(Gossip.KEY, self).discover(EMERGENT, self);
    }
  }

  /** Returns 200 with the view, 404 if gossip is disabled, or 503 if the member is not ready. */
  public CompletionStage<Response> answer() {
    requireGossip();
    var members = ask(Gossip.GetMembership::new);
    var traffic = ask(Gossip.GetTraffic::new);
    var leader = actors.query(EMERGENT, self, "the emergent leader", Emergent.GetLeader::new);
    var view =
        leader.thenCompose(it -> members.thenCombine(traffic, (all, sent) -> view(all, sent, it)));
    return ActorClient.respond(view, Function.identity());
  }

  /**
   * Replaces this node's properties, and returns 200 with its new entry, or an error as in {@link
   * #answer}.
   *
   * @throws BadRequest if the properties are invalid
   */
  public CompletionStage<Response> describe(ProfileBody description) {
    List<Property> properties = description.asProperties();
    requireGossip();
    var changed = ask(Gossip.GetMembership::new).thenCompose(it -> set(me(it), properties));
    return ActorClient.respond(changed, after -> Response.ok(member(me(after), after)));
  }

  private CompletionStage<Membership> set(Entry own, List<Property> properties) {
    Profile before = own.profile();
    var after = new Profile(before.roles(), before.release(), before.load(), properties);
    actors.node().discovery().peers(Gossip.KEY).tell(self, new Gossip.Describe(after));
    return actors.ask(Gossip.KEY, self, "the gossip member", Gossip.GetMembership::new);
  }

  private void requireGossip() {
    if (!gossips) {
      throw new BadRequest(404, self + " does not gossip: troupe.gossip.contacts names no nodes");
    }
  }

  private <R> CompletionStage<R> ask(Function<ActorRef<R>, Gossip.Command> query) {
    return actors.query(Gossip.KEY, self, "the gossip member", query);
  }

  private Entry me(Membership membership) {
    return membership.members().find(self).orElseThrow();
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
