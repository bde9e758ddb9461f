package dev.troupe.clusterjournal.client;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.RefusedException;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Split.NotYet;
import dev.troupe.clusterjournal.replica.Placement;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/**
 * Sends requests to groups by number, including groups that this node's settings do not have.
 * Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class GroupClients implements GroupRequests {

  /** The delay before retrying at a new group. The end of a split takes only a few writes. */
  private static final Duration PAUSE = Duration.ofMillis(20);

  /**
   * @param chunks a queue of its own, so that no other change waits behind large values
   */
  private record Client(
      ActorRef<GroupClient.Message> actor, Batches batches, Batches chunks, int maxCommandBytes) {

    Batches queueFor(Change change) {
      return change instanceof Journal.SaveChunk ? chunks : batches;
    }
  }

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final ClusterJournalSettings settings;
  private final Placement placement;
  private final Map<Integer, Client> clients = new TreeMap<>();

  public GroupClients(
      ActorSystem<?> system,
      NodeContext node,
      ClusterJournalSettings settings,
      Placement placement) {
    this.placement = placement;
    this.system = system;
    this.node = node;
    this.settings = settings;
    IntStream.range(0, settings.groups()).forEach(this::client); // starts discovery early
  }

  private synchronized Client client(int group) {
    return clients.computeIfAbsent(group, this::start);
  }

  private Client start(int group) {
    String name = ClusterJournalSettings.group(group) + "-client";
    var actor =
        system.systemActorOf(
            Actors.resuming(GroupClient.create(node, settings, placement, group)),
            name,
            ClusterJournalSettings.dispatcher(system));
    var config = system.settings().config();
    Supplier<Batches> queue =
        () ->
            new Batches(
                batch -> ask(actor, GroupClient.Ask.CHANGE, () -> encode(batch.get())),
                settings.maxBytes(config),
                node.monotonic(),
                settings.timeout(),
                system
                    .dispatchers()
                    .lookup((DispatcherSelector) ClusterJournalSettings.dispatcher(system)));
    return new Client(
        actor, queue.get(), queue.get(), ClusterJournalSettings.maxCommandBytes(config, group));
  }

  private static Bytes encode(Object message) {
    return new Bytes(Journal.CODEC.bytes(message));
  }

  private static CompletionStage<Object> ask(
      ActorRef<GroupClient.Message> actor, long after, Supplier<Bytes> request) {
    var answer = new CompletableFuture<>();
    actor.tell(new GroupClient.Ask(after, request, answer));
    return answer;
  }

  @Override
  public CompletionStage<Object> change(int group, Change change) {
    return change(group, change, () -> false);
  }

  /**
   * Replicates a change, and fails if the group rejects it. A change that is too large is rejected
   * here: it might never reach the leader, and would delay all others until it times out.
   *
   * @param isWithdrawn see {@link Batches#change}
   */
  public CompletionStage<Object> change(int group, Change change, BooleanSupplier isWithdrawn) {
    Optional<String> full = placement.spaceObstacle(group);
    if (full.isPresent() && addsData(change)) {
      return failedStage(new IllegalStateException(full.get()));
    }
    Client client = client(group);
    byte[] encoded = Journal.CODEC.bytes(change);
    int allowance = change instanceof Journal.Restore ? ClusterJournalSettings.RESTORE_BYTES : 0;
    if (encoded.length > client.maxCommandBytes() + allowance) {
      return failedStage(
          ClusterJournalSettings.tooLarge("the write", encoded.length, client.maxCommandBytes()));
    }
    // A group below the required feature level would reject the whole batch.
    return served(
            () ->
                change instanceof Journal.SetConsumer || change instanceof Admin.Operation
                    ? proposeAlone(client, encoded)
                    : client.queueFor(change).change(encoded, isWithdrawn))
        .thenApply(
            answer -> {
              if (answer instanceof Refused(String why, var code)) {
                throw code.equals(Optional.of(Code.EVICTED))
                    ? new RefusedException(Code.EVICTED, why)
                    : new IllegalStateException(why);
              }
              return answer;
            });
  }

  private static boolean addsData(Change change) {
    return change instanceof Journal.Append
        || change instanceof RowRequests.Write
        || change instanceof Journal.SavePart
        || change instanceof Journal.SaveChunk
        || change instanceof Journal.SaveState state && !state.deletes();
  }

  private static CompletionStage<Object> proposeAlone(Client client, byte[] change) {
    Bytes command = encode(new Changes(List.of(change)));
    return ask(client.actor(), GroupClient.Ask.CHANGE, () -> command)
        .thenApply(answers -> Journal.CODEC.message(((Answers) answers).all().getFirst()));
  }

  @Override
  public CompletionStage<Object> read(int group, long after, Query query) {
    Bytes encoded = encode(query);
    return served(() -> ask(client(group).actor(), after, () -> encoded));
  }

  private CompletionStage<Object> served(Supplier<CompletionStage<Object>> ask) {
    return served(ask, node.monotonic().nanos() + settings.timeout().toNanos());
  }

  private CompletionStage<Object> served(Supplier<CompletionStage<Object>> ask, long until) {
    return ask.get()
        .thenCompose(
            answer -> {
              if (!(answer instanceof NotYet)) {
                return completedStage(answer);
              }
              if (node.monotonic().nanos() > until) {
                throw new IllegalStateException(
                    "the request was not applied: its slices are moving to a new group, and the move did not complete within "
                        + settings.timeout());
              }
              return Patterns.after(PAUSE, system, () -> served(ask, until));
            });
  }
}
