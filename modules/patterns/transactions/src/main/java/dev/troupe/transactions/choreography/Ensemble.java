package dev.troupe.transactions.choreography;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.JournalOutages;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.idempotent.IdempotentReceiver;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.transactions.choreography.DomainEvent.Publishable;
import dev.troupe.transactions.offsets.ReadJournals;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Receipt;
import dev.troupe.transactions.outbox.Receipt.Refused;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink;
import dev.troupe.transactions.outbox.Sink.Delivery;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * A choreography together with the nodes that run it. Creates the actors for those nodes, each of
 * which builds an equal ensemble. Immutable.
 */
public final class Ensemble {

  /** Stands for the owner node in places that take the name of a participant. */
  static final String OWNER = "";

  /** Messages of a key arrive in order, so a participant needs only the last sequence number. */
  private static final Duration SHORTEST_WINDOW = Duration.ofMillis(1);

  /** Every lane of every publisher is a client, and evicting an active one lets duplicates in. */
  private static final int MIN_CLIENTS = 10_000;

  /** Below the longest delay that Pekko's scheduler accepts. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(20);

  private final Versions versions;
  private final SagaSettings settings;
  private final Function<RequestKey, NodeId> owners;
  private final Duration timeout;
  private final UnaryOperator<Sink> sinks;

  /**
   * Creates an ensemble.
   *
   * @param choreography the version with which new sagas start
   * @param settings name the node of each participant
   * @param homes maps a saga's id to its owner node, where it is started and queried
   * @param patience how long to wait for a participant's reply before resending the request
   * @throws dev.troupe.core.settings.SettingsException if a participant has no node
   */
  public Ensemble(
      Choreography choreography,
      SagaSettings settings,
      Function<RequestKey, NodeId> homes,
      Duration patience) {
    this(choreography, settings, homes, patience, UnaryOperator.identity());
  }

  /**
   * Creates an ensemble whose outboxes send through a decorated sink.
   *
   * @throws dev.troupe.core.settings.SettingsException if a participant has no node
   */
  @API(status = API.Status.INTERNAL)
  public Ensemble(
      Choreography choreography,
      SagaSettings settings,
      Function<RequestKey, NodeId> homes,
      Duration patience,
      UnaryOperator<Sink> sinks) {
    this(Versions.of(choreography), settings, homes, patience, sinks);
  }

  private Ensemble(
      Versions versions,
      SagaSettings settings,
      Function<RequestKey, NodeId> owners,
      Duration timeout,
      UnaryOperator<Sink> sinks) {
    versions.participants().forEach(settings::home);
    this.versions = versions;
    this.settings = settings;
    this.owners = owners;
    this.timeout = timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
    this.sinks = sinks;
  }

  /**
   * Returns an ensemble that also runs the sagas of other versions of the choreography. A node that
   * does not know a saga's version stores its events, and reacts once it is restarted with that
   * version. So a rolling deployment may update the nodes in any order.
   *
   * @throws IllegalArgumentException if a version number is used twice, or a version has another
   *     name or first event
   * @throws dev.troupe.core.settings.SettingsException if a participant has no node
   */
  public Ensemble withVersions(Choreography... others) {
    return new Ensemble(versions.with(List.of(others)), settings, owners, timeout, sinks);
  }

  Versions versions() {
    return versions;
  }

  SagaSettings settings() {
    return settings;
  }

  /**
   * Creates the actor that makes a participant react to events; run it on the participant's node.
   * The participant registers under {@link dev.troupe.transactions.saga.Participant#key}, as it
   * does for an orchestrator. The actor stops if its journal fails, so watch it. It outlasts an
   * outage of the cluster journal.
   */
  public Behavior<Void> participant(NodeContext node, String name) {
    var sessions =
        new SessionSettings(
            SHORTEST_WINDOW, Math.max(MIN_CLIENTS, settings.sessions().maxClients()));
    return withOutbox(
        node,
        name,
        startOutbox ->
            Actors.withTimers(
                (context, timers) -> {
                  timers.startTimerWithFixedDelay(new ParticipationActor.RetryTick(), timeout);
                  var deliveries = context.messageAdapter(Delivery.class, EventDelivery::of);
                  node.discovery().announce(key(name), deliveries);
                  startOutbox.tell(tag(name));
                  var actor = new ParticipationActor(this, node, name, context);
                  return IdempotentReceiver.withGroupCommit(actor, node.wall(), sessions);
                }));
  }

  /**
   * Creates the actor of an owner node, where sagas are started and queried. It registers under
   * {@link Saga#KEY} and accepts the same commands as an orchestrator. It stops if its journal
   * fails, so watch it. It outlasts an outage of the cluster journal.
   */
  public Behavior<Void> home(NodeContext node) {
    return withOutbox(
        node,
        OWNER,
        startOutbox ->
            Behaviors.setup(
                context -> {
                  node.discovery()
                      .announce(
                          Saga.KEY, context.messageAdapter(Saga.Command.class, SagaView::command));
                  node.discovery().announce(key(OWNER), context.getSelf().narrow());
                  var view = new SagaView(this, node, context, startOutbox);
                  // A batch must not evict a saga that it finishes, whose waiters come after it.
                  return settings.mostEnded() < GroupCommit.MAX_EVENTS
                      ? IdempotentReceiver.around(view, node.wall(), settings.sessions())
                      : IdempotentReceiver.withGroupCommit(view, node.wall(), settings.sessions());
                }));
  }

  /** Runs an actor, and an outbox for the tag that the actor reports. Stops when either does. */
  private Behavior<Void> withOutbox(
      NodeContext node, String name, Function<ActorRef<String>, Behavior<Object>> actor) {
    return Behaviors.<Object>setup(
            context -> {
              Behavior<Object> keeper = actor.apply(context.getSelf().narrow());
              Actors.spawnWatched(context, JournalOutages.outlasting(keeper), "keeper");
              // After a restart, the report of the previous child can still be in the mailbox.
              var started = new TreeSet<String>();
              return Behaviors.receive(Object.class)
                  .onMessage(String.class, started::contains, tag -> Behaviors.same())
                  .onMessage(
                      String.class,
                      tag -> {
                        started.add(tag);
                        Outbox.start(
                                context,
                                node,
                                tag,
                                tag,
                                event -> ((Publishable) event.event()).outboxLane(),
                                event -> Optional.of(((Publishable) event.event()).event().json()),
                                sinks.apply(broadcast(context.getSystem(), node, name)),
                                policy ->
                                    policy.withMaxAttempts(
                                        Integer.MAX_VALUE)) // outlasts any outage
                            .deadLetterQueue()
                            .confirmed() // receivers deduplicate by sequence number
                            .retryAll(); // a deployment may have fixed what was refused
                        return Behaviors.same();
                      })
                  .onSignal(Terminated.class, stopped -> Behaviors.stopped())
                  .build();
            })
        .narrow();
  }

  static String newEpoch(NodeContext node) {
    return "%016x".formatted(node.random("choreography-epoch").nextLong());
  }

  /** Returns the tag of a participant's events, which is also the name of its outbox. */
  String tag(String name) {
    return versions.current().name() + "-" + (name.equals(OWNER) ? "home" : name);
  }

  /**
   * Returns the tag of an owner node. Owners that share a journal need one each. An owner with data
   * from before that rule keeps the common tag, under which its outbox has an offset.
   */
  String ownerTag(ActorSystem<?> system, NodeId node, boolean hasOldData) {
    String journal = ReadJournals.of(system.settings().config(), "troupe.outbox.read-journal");
    boolean isShared = !journal.equals(ReadJournals.EMBEDDED);
    return isShared && !hasOldData ? tag(OWNER) + "-" + node : tag(OWNER);
  }

  private ProtocolKey<Delivery> key(String name) {
    return new ProtocolKey<>("choreography-" + tag(name), Delivery.class);
  }

  /**
   * Returns a sink that sends each event to the saga's owner and to the participants of its
   * version, except the publisher. A retry skips the recipients that have acknowledged it. An event
   * for an unknown participant becomes a dead letter, which the next start redrives.
   */
  private Sink broadcast(ActorSystem<?> system, NodeContext node, String publisher) {
    SortedMap<String, Peers<Delivery>> others = new TreeMap<>();
    List<String> known = versions.participants();
    known.forEach(it -> others.put(it, node.discovery().peers(key(it))));
    others.put(OWNER, node.discovery().peers(key(OWNER)));
    others.remove(publisher);
    SortedMap<String, Long> acknowledged = new ConcurrentSkipListMap<>();
    return (message, deadline) -> {
      DomainEvent event = DomainEvent.parse(message.payload()).orElseThrow();
      List<String> participants = versions.recipients(event);
      if (!known.containsAll(participants)) {
        return CompletableFuture.completedStage(
            new Refused(
                "version %d has the participants %s, but this node knows only %s: restart it with that version"
                    .formatted(event.version(), participants, known)));
      }
      var receipts = new ArrayList<CompletableFuture<Receipt>>();
      others.forEach(
          (other, peers) -> {
            String stream = other + " " + message.key();
            boolean isRecipient = other.equals(OWNER) || participants.contains(other);
            if (!isRecipient || acknowledged.getOrDefault(stream, 0L) >= message.sequence()) {
              return;
            }
            NodeId at = other.equals(OWNER) ? owners.apply(event.saga()) : settings.home(other);
            receipts.add(
                peers
                    .lookUp(at)
                    .thenCompose(found -> Sink.actors(system, it -> found).send(message, deadline))
                    .thenApply(
                        receipt -> {
                          if (receipt instanceof Taken) {
                            acknowledged.put(stream, message.sequence());
                          }
                          return receipt;
                        })
                    .toCompletableFuture());
          });
      return CompletableFuture.allOf(receipts.toArray(CompletableFuture[]::new))
          .thenApply(
              all ->
                  receipts.stream()
                      .map(CompletableFuture::join)
                      .filter(Refused.class::isInstance)
                      .findFirst()
                      .orElse(new Taken()));
    };
  }

  /** Creates the actor of an owner node: {@link #home} under its standard name. */
  public Behavior<Void> owner(NodeContext node) {
    return home(node);
  }
}
