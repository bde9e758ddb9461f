package dev.troupe.node.endpoints;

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
import dev.troupe.node.api.Answer;
import dev.troupe.node.api.Asked;
import dev.troupe.node.api.BadRequest;
import dev.troupe.node.api.Endpoint;
import dev.troupe.node.endpoints.ActorClient.NoAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The replicated groups that a node hosts, for people: how they do, who leads, who is a member. */
public final class GroupEndpoints {

  static final List<Endpoint<GroupEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get("/groups/{name}", (desk, asked) -> desk.status(asked.part("name"))),
          Endpoint.idempotent(
              Endpoint.post(
                  "/groups/{name}/leader",
                  Heir.class,
                  (desk, asked, heir) -> desk.transfer(asked.part("name"), id("to", heir.to())))),
          Endpoint.idempotent(
              Endpoint.put(
                  "/groups/{name}/members/{node}?as=voter|learner&allow_unknown=false",
                  (desk, asked) ->
                      desk.add(
                          asked.part("name"),
                          member(asked),
                          as(asked),
                          asked.flag("allow_unknown")))),
          Endpoint.idempotent(
              Endpoint.delete(
                  "/groups/{name}/members/{node}",
                  (desk, asked) -> desk.remove(asked.part("name"), member(asked)))),
          Endpoint.idempotent(
              Endpoint.put(
                  "/groups/{name}/rules",
                  RulesForm.class,
                  (desk, asked, rules) -> desk.rules(asked.part("name"), rules))),
          Endpoint.idempotent(
              Endpoint.post(
                  "/groups/{name}/force-new-cluster",
                  Founding.class,
                  (desk, asked, founding) -> desk.foundAnew(asked.part("name"), founding.ids()))));

  /**
   * The body of {@code POST /groups/NAME/leader}.
   *
   * @param to a voter
   */
  record Heir(String to) {}

  /**
   * The body of {@code POST /groups/NAME/force-new-cluster}.
   *
   * @param gone voters whose disks never come back
   */
  record Founding(List<String> gone) {

    private List<NodeId> ids() {
      if (gone == null) {
        throw new BadRequest("gone: the ids of voters, such as [\"node-2\"]");
      }
      return gone.stream().map(node -> id("gone", node)).toList();
    }
  }

  private static NodeId member(Asked asked) {
    return id("NODE", asked.part("node"));
  }

  private static NodeId id(String field, String name) {
    try {
      return new NodeId(name);
    } catch (IllegalArgumentException | NullPointerException e) {
      throw new BadRequest(field + ": the id of a node, not '" + name + "'");
    }
  }

  private static As as(Asked asked) {
    return switch (asked.query("as").orElse("voter")) {
      case "voter" -> As.VOTER;
      case "learner" -> As.LEARNER;
      default ->
          throw new BadRequest("as: voter or learner, not '" + asked.query("as").get() + "'");
    };
  }

  /** A change of voters is two entries, each on the disks of a quorum. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** For a member's own figures: it has them at hand. */
  private static final Duration GLANCE = Duration.ofSeconds(2);

  /**
   * What a request may take: this node's member is looked at, then the leader, then it is asked.
   */
  public static final Duration LONGEST = GLANCE.multipliedBy(2).plus(PATIENCE);

  private final NodeContext node;
  private final ActorClient inquiry;
  private final ActorClient glance;
  private final List<String> names;

  /**
   * @param system of this node
   * @param names of groups that are looked for from now on
   */
  public GroupEndpoints(ActorSystem<?> system, NodeContext node, List<String> names) {
    this.node = node;
    this.names = List.copyOf(names);
    this.inquiry = new ActorClient(system, node, PATIENCE);
    this.glance = new ActorClient(system, node, GLANCE);
    names.forEach(name -> inquiry.lookFor(ReplicatedLog.key(name), node.id()));
  }

  /** As what a node is to be a member. */
  public enum As {
    VOTER,
    LEARNER
  }

  /** How the group does, as this node's member sees it; a leader sees its followers too. */
  public CompletionStage<Answer> status(String group) {
    return isHosted(group)
        ? ActorClient.told(
            status(group, node.id()), status -> new Answer(200, GroupView.of(group, status)))
        : notHosted(group);
  }

  /** The groups that this node hosts, of those that were looked for, as their members see them. */
  public CompletionStage<TreeMap<String, Status>> hosted() {
    CompletionStage<TreeMap<String, Status>> all =
        CompletableFuture.completedFuture(new TreeMap<>());
    for (String name : names) {
      if (isHosted(name)) {
        var status = status(name, node.id()).exceptionally(silence -> null);
        all =
            all.thenCombine(
                status,
                (found, one) -> {
                  if (one != null) {
                    found.put(name, one);
                  }
                  return found;
                });
      }
    }
    return all;
  }

  /** 200 when the other was seen to lead. */
  public CompletionStage<Answer> transfer(String group, NodeId to) {
    return ofLeader(
        group,
        leading -> replyTo -> new TransferLeadership(0, to, replyTo),
        reply ->
            reply instanceof Transferred(long id, var leader)
                ? Answer.of(200, "group", group, "leader", leader.name())
                : GroupAnswers.otherwise(reply));
  }

  /**
   * 200 when the node is that: a learner that becomes a voter too. Who is no member learns first.
   * 409 when it cannot be that as the members are now, or another changed them at the same time:
   * whoever asks is to look at the outcome of that, before this is asked again.
   *
   * @param unheard whether it may be a node that this one never heard of; else 409, since a name
   *     that is mistyped would count as a member that is always down
   */
  public CompletionStage<Answer> add(String group, NodeId member, As as, boolean unheard) {
    Supplier<CompletionStage<Answer>> adding =
        () ->
            change(
                group,
                target -> (as == As.VOTER ? target.voters() : target.learners()).add(member),
                member);
    if (unheard || !isHosted(group)) {
      return adding.get();
    }
    return glance
        .isHeardOf(ReplicatedLog.key(group), member)
        .thenCompose(
            heard ->
                heard
                    ? adding.get()
                    : CompletableFuture.completedFuture(neverHeardOf(group, member)));
  }

  private static Answer neverHeardOf(String group, NodeId member) {
    return Answer.error(
        409,
        "no node '%s' was heard of that hosts %s: check its name, or start it first; to add it all the same, say ?allow_unknown=true"
            .formatted(member, group));
  }

  /** 200 when all members follow these rules. 409 as {@link #add}. */
  public CompletionStage<Answer> rules(String group, RulesForm form) {
    return ofLeader(
        group,
        leading -> {
          try {
            Rules rules = form.read(leading.members().voters());
            return replyTo -> new ChangeRules(0, rules, replyTo);
          } catch (BadRequest e) {
            throw new NoAnswer(Answer.error(400, e.getMessage()));
          }
        },
        reply ->
            reply instanceof MembersChanged changed
                ? Answer.of(
                    200, "group", group, "rules", changed.members().rules().map(RulesForm::shown))
                : GroupAnswers.otherwise(reply));
  }

  /**
   * 200 when this node's member has founded the group anew with those that are left. 409 when the
   * group can decide without that, or this member cannot do it.
   *
   * @param gone voters whose disks never come back
   */
  public CompletionStage<Answer> foundAnew(String group, List<NodeId> gone) {
    if (!isHosted(group)) {
      return notHosted(group);
    }
    CompletionStage<Reply> reply =
        inquiry.ask(ReplicatedLog.key(group), node.id(), group, to -> new FoundAnew(0, gone, to));
    return ActorClient.told(reply, told -> members(group, told));
  }

  /** 200 when the node is no member any more; it is not told so: stop it. 409 as {@link #add}. */
  public CompletionStage<Answer> remove(String group, NodeId member) {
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

    ChangeMembers asked(ActorRef<Reply> replyTo) {
      return new ChangeMembers(
          0, List.copyOf(voters), List.copyOf(learners), Optional.of(basedOn), replyTo);
    }
  }

  /** From the members that the leader knows: this node's own may be behind. */
  private CompletionStage<Answer> change(String group, Consumer<Target> change, NodeId member) {
    return ofLeader(
        group,
        leading -> {
          var target = Target.without(member, leading.members());
          change.accept(target);
          if (target.voters().isEmpty()) {
            throw new NoAnswer(
                Answer.error(
                    400, "the last voter cannot be removed: make another node a voter first"));
          }
          return target::asked;
        },
        reply -> members(group, reply));
  }

  private static Answer members(String group, Reply reply) {
    return reply instanceof MembersChanged(long id, long index, Members members)
        ? Answer.of(
            200,
            "group",
            group,
            "voters",
            GroupView.names(members.voters()),
            "learners",
            GroupView.names(members.learners()))
        : GroupAnswers.otherwise(reply);
  }

  /** Asks whoever leads, as this node's member knows, for its status, and then for more. */
  private CompletionStage<Answer> ofLeader(
      String group,
      Function<Status, Function<ActorRef<Reply>, Command>> request,
      Function<Reply, Answer> answer) {
    if (!isHosted(group)) {
      return notHosted(group);
    }
    CompletionStage<Reply> reply =
        status(group, node.id())
            .thenCompose(
                own -> status(group, own.leader().orElseThrow(GroupEndpoints::nobodyLeads)))
            .thenCompose(
                leading ->
                    inquiry.ask(
                        ReplicatedLog.key(group), leading.node(), group, request.apply(leading)));
    return ActorClient.told(reply, answer);
  }

  private CompletionStage<Status> status(String group, NodeId of) {
    CompletionStage<Reply> reply =
        glance.look(ReplicatedLog.key(group), of, group, to -> new GetStatus(0, to));
    return reply.thenApply(Status.class::cast);
  }

  private static NoAnswer nobodyLeads() {
    return new NoAnswer(Answer.error(503, "nobody is known to lead now: nothing was done"));
  }

  private boolean isHosted(String group) {
    return ReplicatedLog.isName(group)
        && node.discovery().peers(ReplicatedLog.key(group)).find(node.id()).isPresent();
  }

  private CompletionStage<Answer> notHosted(String group) {
    return CompletableFuture.completedFuture(
        Answer.error(404, "%s hosts no group '%s'".formatted(node.id(), group)));
  }
}
