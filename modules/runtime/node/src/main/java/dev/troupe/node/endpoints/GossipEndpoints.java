package dev.troupe.node.endpoints;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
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
import java.util.concurrent.CompletableFuture;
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

  private final ActorSystem<?> system;
  private final NodeId self;
  private final Peers<Gossip.Command> members;
  private final Peers<Emergent.Command> leaders;
  private final boolean gossips;

  /**
   * @param system this node's actor system
   * @param gossips whether gossip is enabled ({@code troupe.gossip.contacts} is not empty)
   */
  public GossipEndpoints(ActorSystem<?> system, NodeContext node, boolean gossips) {
    this.system = system;
    this.self = node.id();
    this.members = node.discovery().peers(Gossip.KEY);
    this.leaders = node.discovery().peers(EMERGENT);
    this.gossips = gossips;
    if (gossips) { // start discovery now, so that it is ready for the first request
      members.find(self);
      leaders.find(self);
    }
  }

  /** Returns 200 with the view, 404 if gossip is disabled, or 503 if the member is not ready. */
  public CompletionStage<Response> answer() {
    return with(
        member ->
            ask(member, Gossip.GetMembership::new)
                .thenCombine(
                    ask(member, Gossip.GetTraffic::new),
                    (membership, traffic) ->
                        (Function<Emergent.Leader, Response>)
                            leader -> view(membership, traffic, leader))
                .thenCombine(leader(), Function::apply));
  }

  /**
   * Replaces this node's properties, and returns 200 with its new entry, or an error as in {@link
   * #answer}.
   *
   * @throws BadRequest if the properties are invalid
   */
  public CompletionStage<Response> describe(ProfileBody description) {
    List<Property> properties = description.asProperties();
    return with(
        member ->
            ask(member, Gossip.GetMembership::new)
                .thenCompose(
                    before -> {
                      Profile said = me(before).profile();
                      member.tell(
                          new Gossip.Describe(
                              new Profile(said.roles(), said.release(), said.load(), properties)));
                      return ask(member, Gossip.GetMembership::new);
                    })
                .thenApply(after -> Response.ok(member(me(after), after))));
  }

  private CompletionStage<Response> with(
      Function<ActorRef<Gossip.Command>, CompletionStage<Response>> question) {
    if (!gossips) {
      return CompletableFuture.completedFuture(
          Response.error(404, self + " does not gossip: troupe.gossip.contacts names no nodes"));
    }
    return members
        .find(self)
        .map(question)
        .orElseGet(() -> CompletableFuture.completedFuture(busy()))
        .exceptionally(none -> busy());
  }

  private <R> CompletionStage<R> ask(
      ActorRef<Gossip.Command> member, Function<ActorRef<R>, Gossip.Command> question) {
    return Asks.get(system).ask(member, question, TIMEOUT);
  }

  private CompletionStage<Emergent.Leader> leader() {
    return leaders
        .find(self)
        .map(
            found ->
                Asks.get(system)
                    .<Emergent.Command, Emergent.Leader>ask(
                        found, Emergent.GetLeader::new, TIMEOUT))
        .orElseGet(
            () ->
                CompletableFuture.failedFuture(
                    new IllegalStateException(
                        "the emergent leader actor has not been discovered yet")));
  }

  private static Response busy() {
    return Response.error(503, "the member did not answer in time; ask again");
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
