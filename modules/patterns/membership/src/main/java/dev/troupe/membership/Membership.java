package dev.troupe.membership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.StoppedNode;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.membership.emergent.Emergent;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.gossip.Status;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * The Pekko extension for gossip, heartbeats and the emergent leader. Its answers are this node's
 * view: another node may have a different one, and none of them is a fence. Thread-safe.
 *
 * <p>Get it on every node when the node starts. By default it gossips through {@code
 * troupe.voters}, and the voters monitor each other. If {@code troupe.gossip.contacts} or {@code
 * troupe.heartbeat.nodes} is set, it runs only the protocols whose setting is, and {@code
 * troupe.conf} starts it with the actor system. A stage fails with {@link RejectedException} if it
 * needs a protocol that does not run.
 *
 * <p>A gossip or heartbeat actor that you spawn yourself replaces that of the extension. A node
 * that shuts down gracefully is {@code LEAVING} from just before its servers unbind, until it has
 * finished its work.
 */
@API(status = API.Status.STABLE)
public final class Membership implements Extension {
  private static final String CONTACTS = "troupe.gossip.contacts";
  private static final String MONITORED = "troupe.heartbeat.nodes";

  /** What a name and a value take beyond their text. */
  private static final int OVERHEAD_BYTES = 8;

  private static final PerSystem<Membership> INSTANCE = new PerSystem<>(Membership::new);

  /**
   * A node that has neither left nor failed.
   *
   * @param suspected whether this node or two others have failed to reach it, and it has neither
   *     responded to them since nor refuted that
   * @param values what it has {@linkplain #publish published}
   */
  public record Member(
      String node, Status status, boolean suspected, SortedMap<String, String> values) {}

  /**
   * The membership as this node sees it.
   *
   * @param members by name, including this node
   * @param leader the oldest member that is up; empty while there is none. During a partition, each
   *     side has its own
   * @param leads whether that is this node
   */
  public record Snapshot(List<Member> members, Optional<String> leader, boolean leads) {}

  /**
   * Named in {@code troupe.conf}: starts the extension if one of its settings is set.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  @SuppressWarnings("InvalidBlockTag") // Javadoc allows that tag on a type.
  public static final class IfConfigured extends ExtensionId<Extension> {
    private static final IfConfigured ID = new IfConfigured();

    /** Called by Pekko. */
    public static IfConfigured getInstance() {
      return ID;
    }

    @Override
    public Extension createExtension(ActorSystem<?> system) {
      return isConfigured(system.settings().config()) ? Membership.get(system) : new Extension() {};
    }
  }

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final LocalActor<Heartbeat.Command> heartbeat;
  private final LocalActor<Gossip.Command> gossip;
  private final SortedMap<String, String> published = new TreeMap<>();
  private final int maxBytes;

  private Membership(ActorSystem<?> system) {
    this.system = system;
    var troupe = Troupe.get(system);
    Config given = system.settings().config();
    Config config = isConfigured(given) ? given : troupe.configWithVoters(CONTACTS, MONITORED);
    this.node = troupe.node();
    this.heartbeat =
        new LocalActor<>(
            system, "%s monitors no peers: list it and them in %s".formatted(node.id(), MONITORED));
    this.gossip = new LocalActor<>(system, "This node does not gossip: set " + CONTACTS);
    List<String> monitored = config.getStringList(MONITORED);
    if (monitored.size() > 1 && monitored.contains(node.id().name())) {
      long incarnation = Math.max(1, node.wall().now().toEpochMilli());
      var metadata = new Heartbeat.Metadata(0, "", "");
      heartbeat.start(
          Heartbeat.KEY,
          HeartbeatKeeper.create(node, HeartbeatSettings.from(config), incarnation, metadata));
    }
    if (config.getStringList(CONTACTS).isEmpty()) {
      this.maxBytes = Integer.MAX_VALUE;
      return;
    }
    // Without Pekko Cluster there is nobody to wait for.
    var settings =
        GossipSettings.from(
            system.address().hasLocalScope() && !isConfigured(given)
                ? config.withValue(CONTACTS, ConfigValueFactory.fromIterable(List.of()))
                : config);
    this.maxBytes = settings.messageLimit() / 4;
    gossip.start(Gossip.KEY, GossipKeeper.persistent(node, settings, Profile.BLANK));
  }

  private static boolean isConfigured(Config config) {
    return !config.getStringList(CONTACTS).isEmpty() || !config.getStringList(MONITORED).isEmpty();
  }

  /**
   * Returns the extension, and starts it on first use.
   *
   * @throws dev.troupe.core.settings.SettingsException if a setting is invalid; it names the key
   */
  public static Membership get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Returns the members and the emergent leader. */
  public CompletionStage<Snapshot> current() {
    return gossip.<Gossip.Membership>ask(Gossip.GetMembership::new).thenApply(Membership::snapshot);
  }

  /** Emits the current snapshot, and then each change. A slow consumer gets the latest one. */
  public Source<Snapshot, NotUsed> watch() {
    return Source.<Gossip.Membership>actorRef(
            any -> Optional.empty(), any -> Optional.empty(), 1, OverflowStrategy.dropHead())
        .mapMaterializedValue(
            events -> {
              gossip.ref().tell(new Gossip.Watch(Adapter.toTyped(events)));
              return NotUsed.notUsed();
            })
        .map(Membership::snapshot)
        .dropRepeated()
        .buffer(1, OverflowStrategy.dropHead());
  }

  /**
   * Gossips a value of this node to all members, until it is withdrawn or the node stops. The stage
   * completes when this node shows it; the others usually do within a tenth of a second. It is
   * rejected if all names and values exceed a quarter of {@code troupe.gossip.max-message-bytes},
   * which is 1 KiB.
   */
  public CompletionStage<Done> publish(String name, String value) {
    return change(all -> all.put(name, value));
  }

  public CompletionStage<Done> withdraw(String name) {
    return change(all -> all.remove(name));
  }

  private CompletionStage<Done> change(Consumer<SortedMap<String, String>> change) {
    return StageTracker.track(
        () ->
            StoppedNode.guard(system, () -> completedStage(change))
                .thenAccept(this::describe)
                .thenCompose(sent -> current())
                .thenApply(shown -> Done.done()));
  }

  private synchronized void describe(Consumer<SortedMap<String, String>> change) {
    var next = new TreeMap<>(published);
    change.accept(next);
    long bytes =
        next.entrySet().stream()
            .mapToLong(it -> (it.getKey() + it.getValue()).getBytes(UTF_8).length + OVERHEAD_BYTES)
            .sum();
    if (bytes > maxBytes) {
      throw RejectedException.byTroupe(
          "This node's values would take %d bytes, and the limit is %d: publish less, or raise troupe.gossip.max-message-bytes"
              .formatted(bytes, maxBytes));
    }
    gossip.ref().tell(new Gossip.Describe(new Profile(List.of(), "", 0, properties(next))));
    change.accept(published);
  }

  private static List<Profile.Property> properties(SortedMap<String, String> values) {
    try {
      return values.entrySet().stream()
          .map(it -> new Profile.Property(it.getKey(), it.getValue()))
          .toList();
    } catch (IllegalArgumentException e) {
      throw RejectedException.byTroupe(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns how unusual a peer's silence is. At 1, a live peer would be this late one time in ten;
   * at 8, one time in a hundred million. It is empty before the peer's first heartbeat.
   *
   * @return a stage that fails with {@link RejectedException} if this node does not monitor the
   *     peer
   */
  public CompletionStage<Optional<Double>> phi(String peer) {
    return heartbeat
        .<Heartbeat.Phi>ask(replyTo -> new Heartbeat.GetPhi(peer, replyTo))
        .thenApply(
            reply -> {
              if (!reply.monitored()) {
                throw RejectedException.byTroupe(
                    "%s does not monitor '%s': see %s".formatted(node.id(), peer, MONITORED));
              }
              return reply.phi();
            });
  }

  /** Returns this node's gossip actor, for the node's endpoints and trace. */
  @API(status = API.Status.INTERNAL)
  public ActorRef<Gossip.Command> gossip() {
    return gossip.ref();
  }

  private static Snapshot snapshot(Gossip.Membership view) {
    Optional<NodeId> leader = Emergent.leaderOf(view);
    return new Snapshot(
        view.members().entries().stream()
            .map(it -> member(it, view.suspects().contains(it.origin())))
            .sorted(Comparator.comparing(Member::node))
            .toList(),
        leader.map(NodeId::name),
        leader.equals(Optional.of(view.self())));
  }

  private static Member member(Entry entry, boolean isSuspected) {
    var values = new TreeMap<String, String>();
    entry.profile().properties().forEach(it -> values.put(it.key(), it.value()));
    return new Member(
        entry.origin().name(),
        entry.status(),
        isSuspected,
        Collections.unmodifiableSortedMap(values));
  }
}
