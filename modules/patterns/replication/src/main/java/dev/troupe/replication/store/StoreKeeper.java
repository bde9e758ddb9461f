package dev.troupe.replication.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Partitioning;
import dev.troupe.replication.partition.PartitioningActor;
import dev.troupe.replication.partition.PartitioningActor.Whole;
import dev.troupe.replication.partition.Sharing;
import dev.troupe.replication.store.Store.Away;
import dev.troupe.replication.store.Store.Back;
import dev.troupe.replication.store.Store.Command;
import dev.troupe.replication.store.Store.CopiesFrom;
import dev.troupe.replication.store.Store.Delete;
import dev.troupe.replication.store.Store.Fits;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.Get;
import dev.troupe.replication.store.Store.GetAfter;
import dev.troupe.replication.store.Store.GetHome;
import dev.troupe.replication.store.Store.Heard;
import dev.troupe.replication.store.Store.Hinted;
import dev.troupe.replication.store.Store.Home;
import dev.troupe.replication.store.Store.NotBegun;
import dev.troupe.replication.store.Store.Put;
import dev.troupe.replication.store.Store.PutAfter;
import dev.troupe.replication.store.Store.PutFenced;
import dev.troupe.replication.store.Store.Retry;
import dev.troupe.replication.store.Store.StaleToken;
import dev.troupe.replication.store.Store.StandsIn;
import dev.troupe.replication.store.Store.Tried;
import dev.troupe.replication.store.Store.Wakeup;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/** The store on one node: its coordinator, and the parent of its replicas. */
public final class StoreKeeper {

  /**
   * The delay before retrying an outdated request, in which this node should learn the new ring.
   */
  private static final Duration RETRY = Duration.ofMillis(20);

  private final NodeContext node;
  private final StoreSettings settings;
  private final Hinting hinting;
  private final Sharing sharing;
  private final Plugins plugins;
  private final StoreStatus status;
  private final Directory directory;
  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Peers<Replica.Command> replicaNodes;
  private final ActorRef<Replica.Reply> answers;
  private final ActorRef<Command> self;
  private final CoordinatorState state;
  private final SortedMap<Long, Consumer<Store.Reply>> clients = new TreeMap<>();

  /**
   * The partitions that serve no reads yet, and the nodes they still have to copy from. While a
   * partition is recovering from its journal, that is this node.
   */
  private final SortedMap<Integer, Set<NodeId>> copying = new TreeMap<>();

  private ActorRef<RingKeeper.Command> ring;

  /** Null if the ring is fixed. */
  private ActorRef<Object> partitioning;

  private long sleepsUntil = Long.MAX_VALUE;

  /**
   * Creates the store for a fixed ring. It registers under {@link Store#KEY}, and its replicas
   * under {@link Replica#KEY}. A node that is not in the ring only coordinates. The actor stops if
   * a replica cannot persist, and the node must then exit.
   *
   * @param hinting stores the writes that replicas miss
   */
  public static Behavior<Command> create(
      NodeContext node, StoreSettings settings, Hinting hinting) {
    return create(node, settings, hinting, Sharing.fixed(settings.ring().directory()));
  }

  /**
   * Creates the store for a ring that may change.
   *
   * @param sharing how the nodes agree on placement; the store keeps its directory up to date
   */
  public static Behavior<Command> create(
      NodeContext node, StoreSettings settings, Hinting hinting, Sharing sharing) {
    return create(node, settings, hinting, sharing, Plugins.DEFAULT);
  }

  /** Creates a store that keeps its replicas in these plugins. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Command> create(
      NodeContext node, StoreSettings settings, Hinting hinting, Sharing sharing, Plugins plugins) {
    var unregistered = new StoreStatus(node, sharing.directory());
    return create(node, settings, hinting, sharing, plugins, unregistered);
  }

  /** Creates a store that also reports the state of its replicas. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Command> create(
      NodeContext node,
      StoreSettings settings,
      Hinting hinting,
      Sharing sharing,
      Plugins plugins,
      StoreStatus status) {
    return Actors.withTimers(
        (context, timers) -> {
          var keeper =
              new StoreKeeper(node, settings, hinting, sharing, plugins, status, context, timers);
          keeper.start();
          return Behaviors.receive(Command.class)
              .onAnyMessage(keeper::receive)
              .onSignal(ChildFailed.class, Actors::failWith)
              .build();
        });
  }

  private StoreKeeper(
      NodeContext node,
      StoreSettings settings,
      Hinting hinting,
      Sharing sharing,
      Plugins plugins,
      StoreStatus status,
      ActorContext<Command> context,
      TimerScheduler<Command> timers) {
    this.node = node;
    this.settings = settings;
    this.hinting = hinting;
    this.sharing = sharing;
    this.plugins = plugins;
    this.status = status;
    this.directory = sharing.directory();
    this.context = context;
    this.timers = timers;
    this.replicaNodes = node.discovery().peers(Replica.KEY);
    this.answers = context.messageAdapter(Replica.Reply.class, Heard::new);
    this.self = context.getSelf();
    this.state = new CoordinatorState(node.id(), settings, directory);
  }

  private void start() {
    if (sharing.agreement().isPresent() || settings.ring().nodes().contains(node.id())) {
      boolean isFixed = sharing.agreement().isEmpty();
      Consumer<RingKeeper.Known> fits = known -> self.tell(new Fits(known));
      Behavior<RingKeeper.Command> check =
          Behaviors.setup(
              it -> new RingKeeper(it, node.id(), settings.ring(), isFixed, plugins, fits));
      ring = Actors.spawnWatched(context, check, "ring");
      var itself = new TreeSet<>(List.of(node.id()));
      directory.partitionsOf(node.id()).forEach(it -> copying.put(it, itself));
    }
    // DepartureFeed and DotRecovery need the actors themselves, which a first lookup does not
    // return.
    settings.ring().nodes().forEach(replicaNodes::find);
    if (context.getSystem().classicSystem().settings().HasCluster()) {
      Actors.spawnWatched(
          context, DepartureFeed.create(settings.ring().nodes(), replicaNodes, self), "departures");
    }
    node.discovery().announce(Store.KEY, self);
  }

  private Behavior<Command> receive(Command command) {
    switch (command) {
      case Put(var key, var value, var seen, var level, var replyTo) ->
          enact(state.write(begin(replyTo), key, Content.of(value), seen, level, now()));
      case Delete(var key, var seen, var level, var replyTo) ->
          enact(state.write(begin(replyTo), key, Content.TOMBSTONE, seen, level, now()));
      case PutAfter(var key, var value, var seen, var written, var level, var replyTo) -> {
        var content = new Content(value);
        enact(state.write(begin(replyTo), key, content, seen, Optional.of(written), level, now()));
      }
      case PutFenced fenced -> putFenced(fenced, Optional.empty());
      case Get(var key, var level, var replyTo) ->
          enact(state.read(begin(replyTo), key, level, now()));
      case Store.GetBefore(var deadline, Get(var key, var level, var replyTo)) -> {
        if (now() - deadline < 0) {
          enact(state.read(begin(replyTo), key, level, now()));
        }
      }
      case GetAfter(var key, var seen, var level, var replyTo) ->
          enact(state.read(begin(replyTo), key, seen, level, now()));
      case Heard(var reply) -> {
        state.roundTrips().replied(reply.by(), reply.request(), now());
        enact(state.heard(reply));
      }
      case Hinted(var id, var replica) -> enact(state.hinted(id, replica));
      case StandsIn(var id, var keeper) -> enact(state.standsIn(id, keeper));
      case Away(var peer) -> state.unhealthy(peer);
      case Back(var peer) -> state.healthy(peer);
      case Fits(var known) -> open(known);
      case CopiesFrom(var partition, var others) -> {
        status.copiesFrom(partition, others);
        copying.put(partition, others);
        copying.values().removeIf(Set::isEmpty);
        if (others.isEmpty() && partitioning != null) {
          partitioning.tell(new Whole(partition));
        }
      }
      case Retry(var id, var refusedBy) -> enact(state.again(id, refusedBy));
      case Store.GetDirectory(var replyTo) -> replyTo.tell(directory);
      case GetHome(var replyTo) -> {
        var from = new TreeSet<NodeId>();
        copying.values().forEach(from::addAll);
        var mine = directory.partitionsOf(node.id());
        copying.keySet().retainAll(mine);
        replyTo.tell(new Home(mine.size(), copying.size(), List.copyOf(from)));
      }
      case Wakeup wakeup -> {
        sleepsUntil = Long.MAX_VALUE;
        enact(state.wakeup(now()));
      }
    }
    sleep();
    return Behaviors.same();
  }

  private void open(RingKeeper.Known known) {
    directory.put(known.moved());
    var began = sharing.agreement().map(any -> known.settled().orElseThrow());
    Behavior<Object> host =
        Behaviors.setup(
            it ->
                new ReplicaHost(node, settings, plugins, directory, began, self::tell, it).start());
    var replicas = Actors.spawnWatched(context, host, "replicas");
    if (began.isPresent()) {
      Partitioning.Home adopt =
          (changed, then) -> {
            Runnable persisted =
                () -> {
                  directory.put(changed);
                  replicas.tell(ReplicaHost.RECONCILE);
                  then.run();
                };
            ring.tell(new RingKeeper.Adopt(changed, persisted));
          };
      boolean joins = settings.ring().nodes().contains(node.id());
      var behavior = PartitioningActor.create(node, began.get().table(), joins, sharing, adopt);
      partitioning = Actors.spawnWatched(context, behavior, "partitioning");
    }
  }

  /**
   * A fenced write starts with a quorum read, which sees any acknowledged write with a higher
   * token. The context is then limited to what the quorum knows, so that it cannot hide such a
   * write.
   *
   * @param refused the first replica's rejection of an earlier attempt, which a newer token may
   *     explain
   */
  private void putFenced(PutFenced asked, Optional<Store.Refused> refused) {
    if (asked.token() < 1 || !isMetByQuorum(asked.level())) {
      String reason = "A fenced write needs a token of at least 1 and the level quorum or all.";
      asked.replyTo().tell(new Tried(new Store.Refused(reason)));
      return;
    }
    long read =
        begin(
            reply -> {
              if (!(reply instanceof Found(var key, var stored, var replicaNodes))) {
                asked.replyTo().tell(new NotBegun((Store.GetReply) reply));
              } else if (Content.highestToken(stored) > asked.token()) {
                asked.replyTo().tell(new StaleToken(key, Content.highestToken(stored)));
              } else if (refused.isPresent()) {
                asked.replyTo().tell(new Tried(refused.get()));
              } else {
                write(asked, asked.context().meet(stored.context()));
              }
            });
    enact(state.read(read, asked.key(), Level.QUORUM, now()));
  }

  /** Returns whether a quorum read is guaranteed to see a write at this level. */
  private boolean isMetByQuorum(Level level) {
    return switch (level) {
      case ONE, SLOPPY -> false;
      case ZONE -> settings.zoneOf(node.id()).equals(Zone.NONE);
      case QUORUM, ALL -> true;
    };
  }

  private void write(PutFenced asked, VersionVector seen) {
    long id =
        begin(
            reply -> {
              if (reply instanceof Store.Refused refused) {
                putFenced(asked, Optional.of(refused));
              } else {
                asked.replyTo().tell(new Tried((Store.PutReply) reply));
              }
            });
    var content = new Content(asked.value(), asked.token());
    enact(state.write(id, asked.key(), content, seen, asked.level(), now()));
  }

  /** The coordinator gives a read only a {@code GetReply}, and a write only a {@code PutReply}. */
  private long begin(ActorRef<? extends Store.Reply> client) {
    return begin(reply -> client.unsafeUpcast().tell(reply));
  }

  private long begin(Consumer<Store.Reply> client) {
    long id = state.nextRequest();
    clients.put(id, client);
    return id;
  }

  private void enact(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.SendUpdate(
                var replica,
                var id,
                var key,
                var content,
                var seen,
                var written) -> {
          long epoch = state.epoch(id);
          var update =
              new Replica.Update(
                  id, partition(key), key, content, seen, answers, written, epoch, true);
          send(replica, id, update);
        }
        case Effect.SendMerge(var replica, var id, var key, var stored) ->
            send(
                replica,
                id,
                new Replica.Merge(id, partition(key), key, stored, answers, state.epoch(id)));
        case Effect.SendFetch(var replica, var id, var key, var brief) ->
            send(
                replica,
                id,
                new Replica.Fetch(id, partition(key), key, answers, brief, state.epoch(id)));
        case Effect.Probe(var replica, var id, var key) ->
            send(
                replica,
                id,
                new Replica.Fetch(id, partition(key), key, answers, true, Replica.UNCOUNTED));
        case Effect.Again(var id, var refusedBy) ->
            timers.startSingleTimer(id, new Retry(id, refusedBy), RETRY);
        case Effect.Answer(var id, var reply) -> {
          clients.remove(id).accept(reply);
          node.trace().measure("store-request", "outcome", reply.getClass().getSimpleName());
        }
        case Effect.Hint(var replica, var id, var key, var stored) ->
            hinting.hint(replica, key, stored, () -> self.tell(new Hinted(id, replica)));
        case Effect.StandIn(var keeper, var replica, var id, var key, var stored) ->
            hinting.standIn(
                keeper, replica, key, stored, () -> self.tell(new StandsIn(id, keeper)));
      }
    }
  }

  private void send(NodeId replica, long request, Replica.Command message) {
    state.roundTrips().sent(replica, request, now());
    replicaNodes.tell(replica, message);
  }

  private int partition(String key) {
    return settings.ring().partition(key);
  }

  private long now() {
    return node.monotonic().nanos();
  }

  /**
   * There is one timer, and it is only ever moved forward: most requests complete before it fires.
   */
  private void sleep() {
    long due = state.wakeAt().orElse(Long.MAX_VALUE);
    if (due < sleepsUntil) {
      sleepsUntil = due;
      timers.startSingleTimer(
          Wakeup.TIMER, new Wakeup(), Duration.ofNanos(Math.max(0, due - now())));
    }
  }
}
