package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Membership;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * What this node knows about where the groups are. The settings only say where a new group starts.
 * A group is new if no node knows it: bootstrapping it a second time would make its actors recover
 * empty. {@link NodeAgent} keeps this up to date. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Placement implements MovableGroups.Directory {

  /**
   * @param layout everything that any node has reported since this node started
   * @param reports the last one of each node that has reported
   * @param members those of them that are still members of the cluster
   * @param full those whose disks were nearly full when they last reported
   * @param isComplete whether all nodes that were discovered have had time to report
   * @param expectsRestore whether one of the members has {@code restore-from}, and has not seen
   *     that the journal began without it
   */
  public record View(
      Layout layout,
      SortedMap<String, NodeAgent.Report> reports,
      List<String> members,
      List<String> full,
      boolean isComplete,
      boolean expectsRestore) {}

  private final ClusterJournalSettings settings;
  private volatile View view =
      new View(Layout.NONE, new TreeMap<>(), List.of(), List.of(), false, false);

  /** The extensions whose members on this node have been told of the restore. */
  private final Set<String> informed = new ConcurrentSkipListSet<>();

  public Placement(ClusterJournalSettings settings) {
    this.settings = settings;
  }

  void update(View next) {
    view = next;
  }

  public boolean expectsRestore() {
    return view.expectsRestore();
  }

  public void knowsOfRestore(String extension) {
    informed.add(extension);
  }

  public Layout layout() {
    return view.layout();
  }

  /**
   * Returns the number of groups. The setting can raise it, but cannot hide a group that exists.
   */
  public int groups() {
    int highest = layout().groups().stream().mapToInt(Membership::group).max().orElse(0);
    return Math.max(settings.groups(), 2 * Integer.highestOneBit(highest));
  }

  /** Returns the groups of which a node must run a member: all if it is listed, or else its own. */
  List<Integer> groupsOf(NodeId node) {
    return IntStream.range(0, groups())
        .filter(group -> settings.nodes().contains(node) || voters(group).contains(node))
        .boxed()
        .toList();
  }

  /** Returns why the group takes no new data: it has no majority without a nearly full disk. */
  public Optional<String> spaceObstacle(int group) {
    View now = view;
    if (now.full().isEmpty()) {
      return Optional.empty();
    }
    List<String> voters = now.layout().voters(group).orElse(List.of());
    var full = voters.stream().filter(now.full()::contains).toList();
    long others =
        voters.stream().filter(it -> !full.contains(it) && now.members().contains(it)).count();
    return full.isEmpty() || others > voters.size() / 2
        ? Optional.empty()
        : Optional.of(
            "%s rejects writes, because the disks of %s are nearly full. Reads and deletions continue. Enlarge the disks: deletions free space only if a copy of the remaining data fits"
                .formatted(ClusterJournalSettings.group(group), full));
  }

  /** Returns the names of the nodes that have reported. They may have stopped since. */
  public List<String> nodes() {
    return List.copyOf(view.reports().keySet());
  }

  /** Returns the nodes that have reported, and that the cluster has not removed since. */
  public List<String> clusterMembers() {
    return view.members();
  }

  /**
   * Returns whether a majority of group 0 has reported, which includes every completed deletion and
   * restore.
   */
  public boolean hasReportsOfMajority() {
    List<NodeId> voters = voters(0).isEmpty() ? settings.nodes() : voters(0);
    return voters.stream().filter(it -> agent(it.name()).isPresent()).count() > voters.size() / 2;
  }

  @Override
  public Incarnation incarnation(String extension) {
    return layout().incarnation(extension);
  }

  public List<NodeId> voters(int group) {
    return view.layout().voters(group).orElse(List.of()).stream().map(NodeId::new).toList();
  }

  public Optional<ActorRef<NodeAgent.Message>> agent(String node) {
    return Optional.ofNullable(view.reports().get(node)).map(NodeAgent.Report::agent);
  }

  /** Returns why this group must not be bootstrapped now, and what to do. */
  public Optional<String> bootstrapObstacle(int group) {
    View now = view;
    String name = ClusterJournalSettings.group(group);
    Optional<List<String>> voters = now.layout().voters(group);
    if (voters.isPresent()) {
      return Optional.of(
          "%s has its replicas on %s, and is never started again empty. If they are running, check their load, logs and network. Otherwise, run a majority of them with their original troupe.cluster-journal.node and folders, and list them in troupe.cluster-journal.nodes"
              .formatted(
                  name, voters.get().isEmpty() ? "the nodes that held it before" : voters.get()));
    }
    return unconfirmed(now, name, settings.membersOf(group));
  }

  /** Returns why this group of an extension must not be bootstrapped now, and what to do. */
  public Optional<String> bootstrapObstacle(String extension) {
    View now = view;
    if (now.layout().hasExtension(extension)) {
      return Optional.of(
          "no voter of %1$s has answered. Start those that are stopped, and check the load and logs of those that are running. %1$s has existed, and is never started again empty. If it stayed on nodes that were removed, run it on those former voters, with their folders, and resize the journal. Only if those folders are lost, use another name for it, or stop running it and use 'troupe journal delete-group'"
              .formatted(extension));
    }
    return unconfirmed(now, extension, settings.nodes());
  }

  @Override
  public boolean isNew(String extension) {
    return bootstrapObstacle(extension).isEmpty()
        && (informed.contains(extension) || !expectsRestore() && layout().restored().isEmpty());
  }

  @Override
  public List<NodeId> candidates() {
    return voters(0);
  }

  @Override
  public boolean isDormantOn(NodeId node, String extension) {
    var report = view.reports().get(node.name());
    return report != null && report.dormant().contains(extension);
  }

  boolean isDormantOnAnother(NodeId self, String extension) {
    return view.members().stream()
        .map(NodeId::new)
        .anyMatch(it -> !it.equals(self) && isDormantOn(it, extension));
  }

  private Optional<String> unconfirmed(View now, String name, List<NodeId> initialVoters) {
    var silent =
        settings.nodes().stream().filter(it -> !now.reports().containsKey(it.name())).toList();
    // Fewer nodes than a group has replicas cannot be the only ones that know it.
    boolean mayKnowIt = silent.size() >= settings.copies();
    if (mayKnowIt || initialVoters.stream().anyMatch(silent::contains) || !now.isComplete()) {
      return Optional.of(
          "%s cannot start until %s have confirmed that it is new. Start them, with this version of Troupe"
              .formatted(name, silent.isEmpty() ? "all nodes" : silent));
    }
    if (settings.journalId() != 0 && settings.journalId() != now.layout().journal()) {
      return Optional.of(
          "%s is not started, because no node has the journal with troupe.cluster-journal.journal-id = %d. Check the folders and node names, or set journal-id = 0 to start a new, empty journal"
              .formatted(name, settings.journalId()));
    }
    return Optional.empty();
  }
}
