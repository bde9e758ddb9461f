package dev.troupe.clusterjournal;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Erase;
import dev.troupe.clusterjournal.protocol.Admin.ErasureStep;
import dev.troupe.clusterjournal.protocol.Admin.OrderEntry;
import dev.troupe.clusterjournal.protocol.Admin.PlanErasure;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.ConsumerOffset;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.replica.NodeAgent;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.clusterjournal.runtime.OrderedStreams;
import dev.troupe.core.ask.Asks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Erases entities from the cluster journal, compacts its files, and manages its consumers. It works
 * on any node, once all nodes support feature level 2. Its {@link #erase} and {@link #compact} are
 * those of the embedded journal's {@link dev.troupe.journal.tools.JournalMaintenance}. Thread-safe.
 *
 * <p><b>Limit of erasure.</b> The id and tags of an event that was <em>deleted</em> before the
 * erasure can survive in an index entry, but only in a group that was restored, was forced into a
 * new cluster, or has had more than 130 million writes. The chance per such event and compaction is
 * about the group's number of events divided by 130 million. To lower it, write to the journal and
 * compact again.
 */
public final class ClusterJournalMaintenance {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** The number of failed or unanswered polls after which a node's compaction is given up. */
  private static final int MAX_FAILURES = 30;

  private final ActorSystem<?> system;
  private final JournalRuntime groups;

  ClusterJournalMaintenance(ActorSystem<?> system) {
    this.system = system;
    this.groups = JournalRuntime.in(system);
  }

  /**
   * Returns the maintenance of this system's cluster journal.
   *
   * @throws IllegalArgumentException if {@code troupe.cluster-journal.nodes} is empty
   * @deprecated use {@link JournalAdmin#maintenance}
   */
  @Deprecated
  public static ClusterJournalMaintenance of(ClassicActorSystemProvider system) {
    return new ClusterJournalMaintenance(Adapter.toTyped(system.classicSystem()));
  }

  /** Returns the journal's identity, for the setting {@code troupe.cluster-journal.journal-id}. */
  public CompletionStage<Long> journalId() {
    return groups.identity();
  }

  /**
   * Erases an entity: its events, snapshots, durable state and highest sequence number. Queries no
   * longer list the id, and an actor with this id starts again from sequence number 1.
   *
   * <p>Stop the entity's actor first; an event-sourced one is fenced. Consumers do not hold an
   * erasure back and are not notified of it. The bytes can remain in files until {@link #compact}.
   *
   * @return completes when the erasure is durable on a majority. After a failure the entity may be
   *     partly erased: call this again before starting its actor
   */
  public CompletionStage<Done> erase(String persistenceId) {
    if (persistenceId.isEmpty()) { // the keys of the empty id are the groups' metadata
      return failedStage(
          new IllegalArgumentException("the persistence id is empty: pass the id of an entity"));
    }
    long writer = groups.uniqueNumber();
    return groups
        .initialGroups()
        .thenCompose(count -> groups.change(persistenceId, new Claim(persistenceId, writer, count)))
        .thenCompose(claimed -> erase(persistenceId, writer, 0));
  }

  private CompletionStage<Done> erase(String id, long writer, long after) {
    return groups
        .read(id, new PlanErasure(id, after), ErasureStep.class)
        .thenCompose(
            step ->
                search(id, step.unindexed())
                    .thenApply(listed -> new Erase(id, writer, after, step.upTo(), listed))
                    .thenCompose(erase -> groups.write(id, erase))
                    .thenCompose(
                        done ->
                            step.upTo() == Long.MAX_VALUE
                                ? completedStage(Done.getInstance())
                                : erase(id, writer, step.upTo())));
  }

  /** Scans the lists of ids for an entry that predates their index. */
  private CompletionStage<List<OrderEntry>> search(String id, List<Journal.Kind> lists) {
    if (lists.isEmpty()) {
      return completedStage(List.of());
    }
    var streams = new OrderedStreams(system, POLL_INTERVAL);
    return Source.from(lists)
        .flatMapConcat(
            kind ->
                streams
                    .select(kind, Wanted.ALL.in(Slices.of(id)), Offset.noOffset(), false)
                    .filter(entry -> entry.id().equals(id))
                    .take(1)
                    .map(entry -> new OrderEntry(kind, entry.position())))
        .runWith(Sink.seq(), system);
  }

  /**
   * Rewrites the table files, Raft logs and Raft snapshots of all replicas, so that none holds data
   * that was erased before this call. Deleted events are removed too, unless a consumer has not
   * seen them. Writes continue meanwhile. Do not call it while a node is being replaced.
   *
   * @return fails if a group is being split, or if a node with a replica is down or has no free
   *     space for the live data of one group. The failure names that node
   */
  public CompletionStage<Done> compact() {
    long request = groups.uniqueNumber();
    return groups
        .identity() // fails below feature level 2
        .thenCompose(id -> Stages.inTurn(groups.count(), this::requireNoSplit))
        .thenCompose(any -> Patterns.retry(this::replicas, MAX_FAILURES, POLL_INTERVAL, system))
        .thenCompose(all -> Stages.all(all.keySet(), node -> compact(node, request, all.get(node))))
        .thenApply(any -> Done.getInstance());
  }

  /** The old group keeps its copy of the moving entities until the split has ended. */
  private CompletionStage<Void> requireNoSplit(int group) {
    return groups
        .read(group, new ReadStanding())
        .thenAccept(
            reply -> {
              if (((Standing) reply).giving().isPresent()) {
                throw new IllegalStateException(
                    ClusterJournalSettings.group(group)
                        + " is being split: compact the journal when that has completed");
              }
            });
  }

  /** Returns the groups of each node. */
  private CompletionStage<SortedMap<String, List<Integer>>> replicas() {
    return groups
        .catalog()
        .thenApply(
            catalog -> {
              var replicas = new TreeMap<String, List<Integer>>();
              int count = Math.max(groups.count(), catalog.layout().groups().size());
              for (int group = 0; group < count; group++) {
                List<String> voters = catalog.layout().voters(group).orElse(List.of());
                if (voters.isEmpty()) {
                  throw new IllegalStateException(
                      ClusterJournalSettings.group(group)
                          + " has not recorded its members: upgrade and start all of them");
                }
                for (String node : voters) {
                  replicas.computeIfAbsent(node, any -> new ArrayList<>()).add(group);
                }
              }
              return replicas;
            });
  }

  private CompletionStage<Done> compact(String node, long request, List<Integer> replicas) {
    var failures = new AtomicInteger();
    return Source.tick(Duration.ZERO, POLL_INTERVAL, request)
        .mapAsync(1, tick -> poll(node, request, replicas))
        .takeWhile(progress -> !progress.isDone())
        .runForeach(
            progress -> {
              if (progress.failure().isPresent() && failures.incrementAndGet() == MAX_FAILURES) {
                throw new IllegalStateException(
                    "%s has not compacted its files: %s. Repair or replace that node, and compact again"
                        .formatted(node, progress.failure().get()));
              }
            },
            system);
  }

  private CompletionStage<NodeAgent.Progress> poll(
      String node, long request, List<Integer> replicas) {
    var silent = new NodeAgent.Progress(false, Optional.of("it does not reply"));
    return groups
        .placement()
        .agent(node)
        .map(
            agent ->
                Asks.get(system)
                    .<NodeAgent.Message, NodeAgent.Progress>ask(
                        agent, to -> new NodeAgent.Compact(request, replicas, to), POLL_INTERVAL)
                    .exceptionally(timeout -> silent))
        .orElse(completedStage(silent));
  }

  /**
   * Returns the registered consumers with their offsets, without the evicted ones. The lowest
   * offset decides which deleted events stay on disk.
   */
  public CompletionStage<SortedMap<String, Offset>> consumers() {
    return registered()
        .thenApply(
            all -> {
              var offsets = new TreeMap<String, Offset>();
              all.stream()
                  .filter(it -> it.position() != ConsumerOffset.EVICTED)
                  .forEach(it -> offsets.put(it.name(), Offset.sequence(it.position())));
              return offsets;
            });
  }

  /**
   * Releases the deleted events that are kept for a consumer. If the consumer returns, {@link
   * ClusterReadJournal#seen} fails with {@link dev.troupe.journal.store.ConsumerCutOffException},
   * because it may have missed events. That lasts until {@link ClusterReadJournal#forget} frees its
   * name.
   */
  public CompletionStage<Done> evict(String consumer) {
    return registered()
        .thenApply(all -> all.stream().map(ConsumerOffset::name).toList())
        .thenCompose(
            known -> {
              if (!known.contains(consumer)) {
                throw new IllegalArgumentException(
                    "there is no consumer '%.200s' to evict: the journal has %s"
                        .formatted(consumer, known));
              }
              return groups.changeEach(
                  Slices.ALL,
                  slices -> new SetConsumer(consumer, Optional.of(ConsumerOffset.EVICTED), slices));
            })
        .thenApply(done -> Done.getInstance());
  }

  private CompletionStage<List<ConsumerOffset>> registered() {
    return groups.read(0, new ReadCatalog()).thenApply(it -> ((Catalog) it).consumers());
  }
}
