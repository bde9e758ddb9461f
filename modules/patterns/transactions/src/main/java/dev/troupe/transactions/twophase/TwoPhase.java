package dev.troupe.transactions.twophase;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.JournalOutages;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.text.Texts;
import dev.troupe.transactions.twophase.Decision.Find;
import dev.troupe.transactions.twophase.Decision.Reply;
import dev.troupe.transactions.twophase.Decision.Undecided;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apiguardian.api.API;

/** Runs atomic transactions across nodes. There is one instance per node. Thread-safe. */
public final class TwoPhase {

  /** The name of the Raft group that records the decisions. */
  public static final String GROUP = "transactions";

  private static final int MAX_NAME_LENGTH = 256;

  /**
   * The branch of a transaction that one participant performs.
   *
   * @param node the participant
   * @param keys the keys that it locks, reads and may change
   * @param what the operation, which is passed to the node's {@link Work} or {@link Resource}
   */
  public record Order(NodeId node, List<String> keys, String what) {

    /**
     * @throws IllegalArgumentException if there are no keys, or a string has an unpaired surrogate
     */
    public Order {
      if (keys.isEmpty()) {
        throw new IllegalArgumentException("the order for " + node + " needs at least one key");
      }
      keys = List.copyOf(keys);
      keys.forEach(key -> Texts.whole("a key", key));
      Texts.whole("the operation for " + node, what);
    }
  }

  /**
   * Marks a point in the group's history before a transaction's first attempt. With it, a retry
   * that comes after the decision has expired is detected instead of being executed again. Store it
   * with the transaction's name; it is valid on every node.
   */
  public record Ticket(long value) {}

  /**
   * @param transaction its name; empty for a transaction that is named after its only attempt
   */
  record Begin(
      String transaction, Optional<Ticket> ticket, List<Order> orders, ActorRef<End> replyTo) {

    Begin orNamed(String attempt) {
      return transaction.isEmpty() ? new Begin(attempt, ticket, orders, replyTo) : this;
    }
  }

  /** The outcome of a transaction. */
  public sealed interface End {}

  /**
   * The transaction committed on all its nodes. A participant may apply it a moment later, and
   * keeps its keys locked until then.
   *
   * @param values the new values of each node's keys. Empty if an earlier call with the same name
   *     committed it. A {@link Resource} keeps its own data, so its keys map to the empty string
   */
  public record Committed(SortedMap<NodeId, SortedMap<String, String>> values) implements End {}

  /** The transaction had no effect and never will. To try again, use a new name. */
  public record Aborted(String why) implements End {

    static final Aborted NAME_TAKEN = new Aborted("another transaction had this name");

    /** Returns whether a transaction with different orders committed under this name. */
    public boolean isNameTaken() {
      return equals(NAME_TAKEN);
    }

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }

  /**
   * The transaction may or may not have committed. Unless {@link #isExpired}, retry with the same
   * name and orders to find out.
   */
  public record Unknown(String why) implements End {

    static final Unknown EXPIRED =
        new Unknown(
            "the ticket has expired: this call had no effect, but an earlier one may have committed. Check the data instead of retrying");

    /** Returns whether the ticket has expired, so that no retry can find out the outcome. */
    public boolean isExpired() {
      return equals(EXPIRED);
    }

    /** Returns {@link #why()} under its standard name. */
    public String reason() {
      return why;
    }
  }

  private final ActorSystem<?> system;
  private final Duration groupTimeout;

  /** Covers the lookup, the votes and the decision. */
  private final Duration timeout;

  private final ActorRef<StateClient.Message> group;
  private final ActorRef<Participant.Message> participant;
  final ActorRef<Begin> coordinator;

  private TwoPhase(
      ActorContext<?> context,
      NodeContext node,
      Config config,
      Work work,
      Optional<Resource> resource,
      ActorRef<StateClient.Message> decisions) {
    var settings = TwoPhaseSettings.from(config);
    system = context.getSystem();
    groupTimeout = settings.patience();
    timeout = settings.patience().multipliedBy(3);
    group = decisions;
    var shared = new TwoPhaseContext(node, settings, group);
    var enlisted = resource.map(it -> new EnlistedResource(it, context.getSystem(), shared));
    participant =
        Actors.spawnWatched(
            context,
            JournalOutages.outlasting(ParticipantActor.create(shared, work, enlisted)),
            "participant");
    coordinator = Actors.spawnWatched(context, Coordinator.spawner(shared), "coordinator");
  }

  /**
   * Starts two-phase commit on this node, with Troupe's string map as its data. Call it once per
   * node, from an actor that lives as long as the node. The nodes in {@code troupe.voters} also
   * record the decisions. If a journal fails, the calling actor receives {@code Terminated}, and
   * the node must stop. The participant outlasts an outage of the cluster journal.
   *
   * @param work computes the new values of this node's keys
   * @throws dev.troupe.core.settings.SettingsException if a setting is invalid
   */
  public static TwoPhase start(ActorContext<?> context, NodeContext node, Work work) {
    Config config = context.getSystem().settings().config();
    return new TwoPhase(context, node, config, work, Optional.empty(), startGroup(context, node))
        .register();
  }

  /**
   * Like {@link #start(ActorContext, NodeContext, Work)}, but enlists the application's own
   * resource as this node's participant. One transaction can span nodes of both kinds.
   */
  public static TwoPhase start(ActorContext<?> context, NodeContext node, Resource resource) {
    Config config = context.getSystem().settings().config();
    // The participant still locks the keys and persists the branch, but changes no values.
    Work unchanged = (what, values) -> new Work.Possible(values);
    return new TwoPhase(
            context, node, config, unchanged, Optional.of(resource), startGroup(context, node))
        .register();
  }

  /** Starts it with explicit settings and a replacement for the group. */
  @API(status = API.Status.INTERNAL)
  public static TwoPhase start(
      ActorContext<?> context,
      NodeContext node,
      Config config,
      Work work,
      Behavior<StateClient.Message> decisions) {
    return new TwoPhase(context, node, config, work, Optional.empty(), spawn(context, decisions))
        .register();
  }

  private TwoPhase register() {
    TwoPhaseExtension.get(system).complete(this);
    return this;
  }

  private static ActorRef<StateClient.Message> startGroup(
      ActorContext<?> context, NodeContext node) {
    return spawn(context, DecisionLog.client(context.getSystem(), node));
  }

  private static ActorRef<StateClient.Message> spawn(
      ActorContext<?> context, Behavior<StateClient.Message> decisions) {
    return Actors.spawnWatched(context, decisions, GROUP, OwnThreads.DISPATCHER);
  }

  /**
   * Creates this node's client of the group that records the decisions.
   *
   * @param hasMember whether this node is, or may become, a member of the group
   */
  @API(status = API.Status.INTERNAL)
  public static Behavior<StateClient.Message> decisions(
      NodeContext node, Config config, boolean hasMember) {
    return Decisions.group(TwoPhaseSettings.from(config))
        .create(node, ReplicatedLogSettings.from(config, GROUP), hasMember);
  }

  /** Returns the instance of an actor system, once it has been started. */
  public static CompletionStage<TwoPhase> of(ActorSystem<?> system) {
    return TwoPhaseExtension.get(system).minimalCompletionStage();
  }

  /**
   * Runs a transaction under a generated name. Its outcome cannot be looked up later, so use this
   * for reads.
   */
  public CompletionStage<End> run(List<Order> orders) {
    return begin("", Optional.empty(), orders);
  }

  /**
   * Runs a transaction: all of the orders take effect, or none. A retry with the same name returns
   * the first outcome for {@code troupe.two-phase.decision-ttl}, 15 minutes by default. A later
   * retry is executed again; to prevent that, use {@link #run(String, Ticket, List)}.
   *
   * @param transaction a unique name of 1 to 256 characters, the same in every retry
   * @param orders at most one per node
   * @return the outcome; the stage never fails
   * @throws IllegalArgumentException if the name or the orders are invalid
   */
  public CompletionStage<End> run(String transaction, List<Order> orders) {
    return begin(checked(transaction), Optional.empty(), orders);
  }

  /**
   * Runs a transaction that is applied at most once, however late it is retried. A retry that comes
   * too late has no effect, and returns an {@link Unknown} that {@linkplain Unknown#isExpired is
   * expired}.
   *
   * @param ticket obtained from {@link #ticket} before the first call, the same in every retry
   */
  public CompletionStage<End> run(String transaction, Ticket ticket, List<Order> orders) {
    return begin(checked(transaction), Optional.of(ticket), orders);
  }

  /**
   * Obtains a ticket for a new transaction. It is valid for at least {@code
   * troupe.two-phase.decision-ttl}.
   *
   * @return fails if the group has no quorum, or stores {@code max-decisions} decisions
   */
  public CompletionStage<Ticket> ticket() {
    // No transaction has the empty name, so the group replies with its newest decision number.
    return Asks.get(system)
        .<StateClient.Message, Outcome<Reply>>ask(
            group, replyTo -> new StateClient.Asked<>(new Find(""), groupTimeout, replyTo), timeout)
        .thenApply(
            outcome -> {
              if (outcome instanceof Outcome.Answered<Reply>(Undecided now)) {
                return new Ticket(now.newest());
              }
              throw new IllegalStateException(
                  "no ticket was issued: " + Coordinator.reason(outcome));
            });
  }

  private static String checked(String name) {
    if (name.isBlank() || name.length() > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException("a transaction needs a name of 1 to 256 characters");
    }
    return Texts.whole("the transaction's name", name);
  }

  private CompletionStage<End> begin(String name, Optional<Ticket> ticket, List<Order> orders) {
    if (orders.isEmpty() || orders.stream().map(Order::node).distinct().count() < orders.size()) {
      throw new IllegalArgumentException(
          "a transaction needs orders, one for each node: " + orders);
    }
    CompletionStage<End> end =
        Asks.get(system)
            .ask(
                coordinator,
                replyTo -> new Begin(name, ticket, List.copyOf(orders), replyTo),
                timeout.plusSeconds(5));
    return end.exceptionally(failure -> new Unknown("this node did not answer in time"));
  }

  /**
   * Lists the transactions that this node has prepared, and whose decision it has not applied for
   * longer than {@code troupe.two-phase.in-doubt-after}. It keeps asking the group about them.
   *
   * @return the locked keys, by transaction; fails with a timeout if the participant is too busy
   */
  public CompletionStage<SortedMap<String, List<String>>> inDoubt() {
    return Asks.get(system).ask(participant, Participant.ListInDoubt::new, timeout);
  }
}
