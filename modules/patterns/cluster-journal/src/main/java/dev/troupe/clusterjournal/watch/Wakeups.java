package dev.troupe.clusterjournal.watch;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.clusterjournal.watch.WatchServer.Wake;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Holds this node's live queries while they have nothing to read. Readers of the same items share
 * one watch, which outlasts their polls. It goes to all replicas, so it survives a change of
 * leader.
 */
@API(status = API.Status.INTERNAL)
public final class Wakeups {

  /**
   * The items of one group that a reader waits for.
   *
   * @param query reads them
   * @param after the position or sequence number up to which the reader has read
   */
  public record Interest(Topic topic, Query query, long after) {

    public static Interest inOrder(int group, Kind kind, Wanted wanted, long after) {
      var topic = new Topic(group, new ReadOrder(kind, 0, wanted));
      return new Interest(topic, new ReadOrder(kind, after, wanted), after);
    }

    public static Interest inEvents(int group, String id, long after) {
      var topic = new Topic(group, new ReadEvents(id, 0, Long.MAX_VALUE));
      return new Interest(topic, new ReadEvents(id, after + 1, Long.MAX_VALUE), after);
    }
  }

  /**
   * @param query reads the items from their start
   */
  public record Topic(int group, Query query) {}

  public sealed interface Message {}

  /**
   * Waits for any of the interests.
   *
   * @param ready completed when there may be something to read, at the latest after the timeout
   */
  public record Await(List<Interest> interests, Duration timeout, CompletableFuture<Done> ready)
      implements Message {}

  private record TimedOut(long reader) implements Message {}

  private record ForgetFirings() implements Message {}

  /** A watch has fired or expired. */
  private record Ended(long watch) implements Message {}

  /**
   * @param sentTo the replicas that have it
   */
  private record Watch(
      long id, Interest interest, Set<Long> readers, Set<ActorRef<WatchServer.Message>> sentTo) {}

  /**
   * A stale replica can have items that the leader has erased, and then fires each new watch at
   * once. After this many watches at one position within a second, readers wait for their poll.
   */
  private static final int MAX_FIRINGS = 3;

  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final Placement placement;
  private final TimerScheduler<Message> timers;
  private final ActorRef<Wake> wakes;

  private final Map<Integer, Peers<WatchServer.Message>> servers = new LinkedHashMap<>();
  private final Map<Long, Await> readers = new LinkedHashMap<>();
  private final Map<Topic, Watch> watches = new LinkedHashMap<>();
  private final Map<Long, Topic> topics = new LinkedHashMap<>();
  private final Map<Interest, Integer> firings = new LinkedHashMap<>();

  /** Numbers readers and watches, and is the key of their timers. */
  private long lastId;

  public static Behavior<Message> create(
      NodeContext node, ClusterJournalSettings settings, Placement placement) {
    return Actors.withTimers(
        (context, timers) -> {
          var wakes = context.messageAdapter(Wake.class, it -> new Ended(it.id()));
          var wakeups = new Wakeups(node, settings, placement, timers, wakes);
          return Behaviors.receiveMessage(wakeups::receive);
        });
  }

  private Wakeups(
      NodeContext node,
      ClusterJournalSettings settings,
      Placement placement,
      TimerScheduler<Message> timers,
      ActorRef<Wake> wakes) {
    this.node = node;
    this.settings = settings;
    this.placement = placement;
    this.timers = timers;
    this.wakes = wakes;
    for (int group = 0; group < settings.groups(); group++) {
      replicas(group); // starts discovery, so that the first watch finds them
    }
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Await await -> {
        long reader = ++lastId;
        readers.put(reader, await);
        timers.startSingleTimer(reader, new TimedOut(reader), await.timeout());
        await.interests().stream()
            .filter(interest -> firings.getOrDefault(interest, 0) < MAX_FIRINGS)
            .forEach(interest -> watch(interest).readers().add(reader));
      }
      case TimedOut(long reader) -> release(reader);
      case Ended(long id) when topics.containsKey(id) -> {
        if (firings.isEmpty()) {
          timers.startSingleTimer(new ForgetFirings(), Duration.ofSeconds(1));
        }
        firings.merge(watches.get(topics.get(id)).interest(), 1, Integer::sum);
        remove(id).forEach(this::release);
      }
      case ForgetFirings forget -> firings.clear();
      case Ended late -> {
        // Another replica was first.
      }
    }
    return Behaviors.same();
  }

  /** Returns a watch that covers the interest, and sends it to each replica that lacks it. */
  private Watch watch(Interest interest) {
    Watch watch = watches.get(interest.topic());
    if (watch == null || watch.interest().after() > interest.after()) {
      Set<Long> waiting = watch == null ? new LinkedHashSet<>() : remove(watch.id());
      watch = new Watch(++lastId, interest, waiting, new LinkedHashSet<>());
      watches.put(interest.topic(), watch);
      topics.put(watch.id(), interest.topic());
      timers.startSingleTimer(watch.id(), new Ended(watch.id()), WatchServer.TTL);
    }
    for (var replica : replicas(interest.topic().group())) {
      if (watch.sentTo().add(replica)) {
        var query = new Bytes(Journal.CODEC.bytes(watch.interest().query()));
        replica.tell(new WatchServer.Watch(watch.id(), query, wakes));
      }
    }
    return watch;
  }

  private List<ActorRef<WatchServer.Message>> replicas(int group) {
    var peers = servers.computeIfAbsent(group, it -> node.discovery().peers(WatchServer.key(it)));
    List<NodeId> voters = placement.voters(group);
    return (voters.isEmpty() ? settings.membersOf(group) : voters)
        .stream().flatMap(voter -> peers.find(voter).stream()).toList();
  }

  /** Removes a watch, and returns its readers. */
  private Set<Long> remove(long watch) {
    timers.cancel(watch);
    return watches.remove(topics.remove(watch)).readers();
  }

  private void release(long reader) {
    timers.cancel(reader);
    Await await = readers.remove(reader);
    for (Interest interest : await.interests()) {
      Watch watch = watches.get(interest.topic());
      if (watch != null) {
        watch.readers().remove(reader);
      }
    }
    await.ready().complete(Done.getInstance());
  }
}
