package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ForwardedRequest.Route;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Routes requests to a group's leader, so that callers need not know which member leads.
 *
 * <p>Each request gets the reply that the leader would give. While there is no leader the request
 * waits, and on timeout the reply is {@code NotLeader}: it was not applied. A request that may have
 * been applied is never sent again, and on timeout its reply is {@code Unknown}. A request that is
 * too large for a message between nodes is {@code Refused} at once.
 *
 * <p>Each request goes first to this node's own member, or to any member if the node has none. That
 * member serves reads itself, at the requested consistency level, and redirects the rest.
 */
public final class Forwarder {

  /** Chooses the route of each request. */
  private interface Routing {
    Route on(Request request);
  }

  private Forwarder() {}

  /** Returns the key under which a node discovers its own forwarder for a group. */
  public static ProtocolKey<Request> key(String group) {
    return new ProtocolKey<>("forwarder-" + ReplicatedLog.key(group).name(), Request.class);
  }

  /**
   * Creates a forwarder for a node that has a member of the group. It announces itself under {@link
   * #key}.
   *
   * @param member the group's member on this node
   * @param timeout the timeout of each request
   */
  public static Behavior<Request> create(
      NodeContext node, String group, ActorRef<Command> member, Duration timeout) {
    return create(node, group, members -> routing(() -> Optional.of(member), members, timeout));
  }

  /**
   * Creates a forwarder for a node that has no member of the group.
   *
   * @param known the members to contact, in round-robin order
   */
  public static Behavior<Request> create(
      NodeContext node, String group, List<NodeId> known, Duration timeout) {
    return create(node, group, members -> routing(members.inTurn(known), members, timeout));
  }

  /**
   * Creates a forwarder that contacts the group's initial voters. If the settings have zones, a
   * read goes to a member in this node's zone first, and to the next member whenever there is no
   * reply within {@code resend-after}.
   */
  public static Behavior<Request> create(
      NodeContext node, String group, ReplicatedLogSettings settings) {
    var known = List.copyOf(settings.founders().all());
    Duration timeout = settings.waiting().patience();
    return create(
        node,
        group,
        members ->
            nearFirst(node, members, settings, routing(members.inTurn(known), members, timeout)));
  }

  /**
   * Creates a forwarder for a caller that retries within a session. If a request is at a silent
   * member while another one leads, it ends after {@code resend-after} as if it had timed out.
   *
   * @param own the group's member on this node, if it has one
   */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Request> createWithFailover(
      NodeContext node,
      String group,
      Optional<ActorRef<Command>> own,
      ReplicatedLogSettings settings) {
    var known = List.copyOf(settings.founders().all());

    return create(
        node,
        group,
        members -> {
          if (own.isPresent()) {
            return withFailover(members, settings, () -> List.of(own.get()), leader -> own);
          }
          var inTurn = members.inTurn(known);
          var toLeader =
              withFailover(members, settings, () -> found(members, known), it -> it.or(inTurn));
          return nearFirst(node, members, settings, toLeader);
        });
  }

  /**
   * Like {@link #createWithFailover}, for a group whose members change.
   *
   * @param contacts returns the current members, or only this node while it is one; any thread
   */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Request> createFollowing(
      NodeContext node,
      String group,
      Supplier<List<NodeId>> contacts,
      ReplicatedLogSettings settings) {
    return create(
        node,
        group,
        members -> {
          Supplier<List<ActorRef<Command>>> found = () -> found(members, contacts.get());
          var inTurn = members.inTurnOf(contacts);
          var toLeader =
              withFailover(
                  members, settings, found, it -> it.filter(found.get()::contains).or(inTurn));
          return settings.founders().contains(node.id())
              ? toLeader
              : nearFirst(node, members, settings, toLeader);
        });
  }

  private static List<ActorRef<Command>> found(Peers<Command> members, List<NodeId> nodes) {
    return nodes.stream().flatMap(it -> members.find(it).stream()).toList();
  }

  private static Routing routing(
      Supplier<Optional<ActorRef<Command>>> contact, Peers<Command> members, Duration timeout) {
    return request -> new Route(contact, members, timeout, Optional.empty(), Optional.empty());
  }

  /**
   * @param contact chooses the first contact, given the presumed leader
   */
  private static Routing withFailover(
      Peers<Command> members,
      ReplicatedLogSettings settings,
      Supplier<List<ActorRef<Command>>> witnesses,
      UnaryOperator<Optional<ActorRef<Command>>> contact) {
    var tracker = new LeaderTracker<>(settings.pipeline().resendAfter(), witnesses);
    Supplier<Optional<ActorRef<Command>>> first = () -> contact.apply(tracker.leader());
    Duration timeout = settings.waiting().patience();
    return request -> new Route(first, members, timeout, Optional.empty(), Optional.of(tracker));
  }

  /** Routes reads to this node's zone first, if there are zones, and the rest as {@code others}. */
  private static Routing nearFirst(
      NodeContext node, Peers<Command> members, ReplicatedLogSettings settings, Routing others) {
    var near = settings.near(node.id());
    if (near.isEmpty()) {
      return others;
    }
    Duration timeout = settings.waiting().patience();
    var hedge = Optional.of(settings.pipeline().resendAfter());
    var first = new ArrayList<>(near);
    var then = new ArrayList<>(settings.founders().all());
    then.removeAll(near);
    return request -> {
      if (!(request instanceof Read)) {
        return others.on(request);
      }
      Collections.rotate(first, 1);
      Collections.rotate(then, 1);
      var order = Stream.concat(first.stream(), then.stream()).toList();
      return new Route(members.inTurn(order), members, timeout, hedge, Optional.empty());
    };
  }

  private static Behavior<Request> create(
      NodeContext node, String group, Function<Peers<Command>, Routing> how) {
    return Behaviors.setup(
        context -> {
          var members = node.discovery().peers(ReplicatedLog.key(group));
          var routing = how.apply(members);
          var frame = FrameLimit.of(context.getSystem().settings().config());
          node.discovery().announce(key(group), context.getSelf());
          return Behaviors.receiveMessage(
              request -> {
                var tooLarge = frame.checkRequest(ForwardedRequest.payloadBytes(request));
                if (tooLarge.isPresent()) {
                  request.replyTo().tell(new Refused(request.id(), tooLarge.get(), true));
                } else {
                  // After an exception the request's timeout still answers the caller.
                  var forwarded = ForwardedRequest.create(request, frame, routing.on(request));
                  context.spawnAnonymous(
                      Actors.resuming(forwarded), DispatcherSelector.sameAsParent());
                }
                return Behaviors.same();
              });
        });
  }
}
