package dev.troupe.node.endpoints;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.MembersChanged;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Transferred;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints with which an operator inspects and changes the Raft groups of a node. */
public final class GroupEndpoints {

  record LeaderBody(String group, String leader) {}

  record NewRules(String group, @JsonInclude Optional<RulesBody.Shown> rules) {}

  record MembersBody(String group, List<String> voters, List<String> learners) {}

  static final List<Endpoint<GroupEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(
              GroupView.Body.class,
              "/groups/{name}",
              (endpoints, params) -> endpoints.status(params.part("name"))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      LeaderBody.class,
                      "/groups/{name}/leader",
                      NewLeader.class,
                      (endpoints, params, body) ->
                          endpoints.transfer(params.part("name"), id("to", body.to()))))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.put(
                      MembersBody.class,
                      "/groups/{name}/members/{node}?as=voter|learner&allow_unknown=false",
                      (endpoints, params) ->
                          endpoints.add(
                              params.part("name"),
                              member(params),
                              as(params),
                              params.flag("allow_unknown"))))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.delete(
                      MembersBody.class,
                      "/groups/{name}/members/{node}",
                      (endpoints, params) ->
                          endpoints.remove(params.part("name"), member(params))))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.put(
                      NewRules.class,
                      "/groups/{name}/rules",
                      RulesBody.class,
                      (endpoints, params, rules) -> endpoints.rules(params.part("name"), rules)))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      MembersBody.class,
                      "/groups/{name}/force-new-cluster",
                      LostVoters.class,
                      (endpoints, params, body) ->
                          endpoints.forceNewCluster(params.part("name"), body.ids())))));

  /**
   * The body of {@code POST /groups/NAME/leader}.
   *
   * @param to the voter that is to lead
   */
  record NewLeader(String to) {}

  /**
   * The body of {@code POST /groups/NAME/force-new-cluster}.
   *
   * @param gone the voters whose disks are permanently lost
   */
  record LostVoters(List<String> gone) {

    private List<NodeId> ids() {
      if (gone == null) {
        throw new BadRequest("gone: expected the ids of voters, such as [\"node-2\"]");
      }
      return gone.stream().map(node -> id("gone", node)).toList();
    }
  }

  private static NodeId member(RequestParams params) {
    return id("NODE", params.part("node"));
  }

  private static NodeId id(String field, String name) {
    try {
      return new NodeId(name);
    } catch (IllegalArgumentException | NullPointerException e) {
      throw new BadRequest(field + ": expected the id of a node, not '" + name + "'");
    }
  }

  private static MemberRole as(RequestParams params) {
    return switch (params.query("as").orElse("voter")) {
      case "voter" -> MemberRole.VOTER;
      case "learner" -> MemberRole.LEARNER;
      default ->
          throw new BadRequest(
              "as: expected voter or learner, not '" + params.query("as").get() + "'");
    };
  }

  /** A change of voters takes two entries, each fsynced by a quorum. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A member reports its status from memory. */
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The longest that a request can take: the status of this node's member, that of the leader, and
   * the command.
   */
  public static final Duration LONGEST = STATUS_TIMEOUT.multipliedBy(2).plus(TIMEOUT);

  private final NodeContext node;
  private final ActorClient actors;
  private final ActorClient statusClient;

  /**
   * @param system this node's actor system
   * @param names the groups whose local members are discovered in advance
   */
  public GroupEndpoints(ActorSystem<?> system, NodeContext node, List<String> names) {
    this.node = node;
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.statusClient = new ActorClient(system, node, STATUS_TIMEOUT);
    names.forEach(name -> actors.discover(ReplicatedLog.key(name), node.id()));
  }

  /** The role that a node is to have in a group. */
  public enum MemberRole {
    VOTER,
    LEARNER
  }

  /**
   * Returns the group's status as this node's member sees it. A leader also reports its followers.
   */
  public CompletionStage<Response> status(String group) {
    return status(group, node.id()).thenApply(status -> Response.ok(GroupView.of(group, status)));
  }

  /** Transfers the leadership. Responds with 200 once the target was seen to lead. */
  public CompletionStage<Response> transfer(String group, NodeId to) {
    return askLeader(
        group,
        leading -> replyTo -> new TransferLeadership(0, to, replyTo),
        reply ->
            reply instanceof Transferred(long id, var leader)
                ? Response.ok(new LeaderBody(group, leader.name()))
                : GroupResponses.otherwise(reply));
  }

  /**
   * Adds a member or changes its role. A new voter first catches up as a learner. Responds with 200
   * once the node has the role, and with 409 if the current membership does not allow it or was
   * changed concurrently. The caller should then check the membership before it retries.
   *
   * @param allowUnknown whether to accept a node that was never discovered. Otherwise the response
   *     is 409, because a mistyped name would count as a member that is always down
   */
  public CompletionStage<Response> add(
      String group, NodeId member, MemberRole as, boolean allowUnknown) {
    Consumer<Target> addition =
        target -> (as == MemberRole.VOTER ? target.voters() : target.learners()).add(member);
    if (allowUnknown) {
      return change(group, addition, member);
    }
    String unknown =
        "no node '%s' that hosts the group %s was discovered: check its name, or start it first. To add it anyway, pass ?allow_unknown=true"
            .formatted(member, group);
    return statusClient
        .isDiscovered(hosted(group), member)
        .thenAccept(isKnown -> RequestFailed.unless(isKnown, 409, unknown))
        .thenCompose(known -> change(group, addition, member));
  }

  /** Changes the rules. Responds with 200 once they apply, and with 409 as {@link #add} does. */
  public CompletionStage<Response> rules(String group, RulesBody form) {
    return askLeader(
        group,
        leading -> {
          Rules rules = form.read(leading.members().voters());
          return replyTo -> new ChangeRules(0, rules, replyTo);
        },
        reply ->
            reply instanceof MembersChanged changed
                ? Response.ok(new NewRules(group, changed.members().rules().map(RulesBody::shown)))
                : GroupResponses.otherwise(reply));
  }

  /**
   * Forces a new cluster from the surviving voters. Responds with 409 if the group still has a
   * quorum, or if this node's member cannot do it.
   *
   * @param gone the voters whose disks are permanently lost
   */
  public CompletionStage<Response> forceNewCluster(String group, List<NodeId> gone) {
    CompletionStage<Reply> reply =
        actors.ask(hosted(group), node.id(), group, to -> new FoundAnew(0, gone, to));
    return reply.thenApply(result -> members(group, result));
  }

  /**
   * Removes a member. The removed node is not notified, so stop it. Responds with 409 as {@link
   * #add} does.
   */
  public CompletionStage<Response> remove(String group, NodeId member) {
    return change(group, target -> {}, member);
  }

  private record Target(TreeSet<NodeId> voters, TreeSet<NodeId> learners, Members basedOn) {

    static Target without(NodeId member, Members members) {
      var target =
          new Target(new TreeSet<>(members.voters()), new TreeSet<>(members.learners()), members);
      target.voters().remove(member);
      target.learners().remove(member);
      return target;
    }

    ChangeMembers command(ActorRef<Reply> replyTo) {
      return new ChangeMembers(
          0, List.copyOf(voters), List.copyOf(learners), Optional.of(basedOn), replyTo);
    }
  }

  /** Starts from the leader's membership, because this node's may be stale. */
  private CompletionStage<Response> change(String group, Consumer<Target> change, NodeId member) {
    return askLeader(
        group,
        leading -> {
          var target = Target.without(member, leading.members());
          change.accept(target);
          if (target.voters().isEmpty()) {
            throw new RequestFailed(
                400, "the last voter cannot be removed: make another node a voter first");
          }
          return target::command;
        },
        reply -> members(group, reply));
  }

  private static Response members(String group, Reply reply) {
    return reply instanceof MembersChanged(long id, long index, Members members)
        ? Response.ok(
            new MembersBody(
                group, GroupView.names(members.voters()), GroupView.names(members.learners())))
        : GroupResponses.otherwise(reply);
  }

  /** Gets the status of the leader that this node's member knows, and then sends it the request. */
  private CompletionStage<Response> askLeader(
      String group,
      Function<Status, Function<ActorRef<Reply>, Command>> request,
      Function<Reply, Response> answer) {
    CompletionStage<Reply> reply =
        status(group, node.id())
            .thenCompose(own -> status(group, own.leader().orElseThrow(GroupEndpoints::noLeader)))
            .thenCompose(
                leading ->
                    actors.ask(hosted(group), leading.node(), group, request.apply(leading)));
    return reply.thenApply(answer);
  }

  private CompletionStage<Status> status(String group, NodeId of) {
    CompletionStage<Reply> reply =
        statusClient.query(hosted(group), of, group, to -> new GetStatus(0, to));
    return reply.thenApply(Status.class::cast);
  }

  private static RequestFailed noLeader() {
    return new RequestFailed(503, "no leader is known: nothing was done, try again");
  }

  /** Returns the key of the group's members, if this node has one. */
  private ProtocolKey<Command> hosted(String group) {
    if (!ReplicatedLog.isName(group)
        || node.discovery().peers(ReplicatedLog.key(group)).find(node.id()).isEmpty()) {
      throw new RequestFailed(404, "%s hosts no group '%s'".formatted(node.id(), group));
    }
    return ReplicatedLog.key(group);
  }
}
