package dev.troupe.clusterjournal.replica;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.ReplicatedParts.Part;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What a node reports about itself.
 *
 * @param replicas the groups of which it runs a member, if only an idle one
 * @param extensions the groups of the extensions of which it runs a member, if only an idle one
 * @param clients the groups of the extensions of which it runs a client
 * @param erased the ids of the deleted incarnations whose logs it has erased
 * @param starting whether it has started so recently that its application may still start groups
 * @param usedBytes the size of its table files and Raft logs
 * @param freeBytes the least free space of their folders
 * @param listed its setting {@code nodes}
 * @param replicationFactor its setting
 * @param problems what is degraded on it, each with its remedy
 * @param failure why one of its members has stopped
 * @param backups empty unless it takes scheduled backups
 * @param restore empty unless it has the setting {@code restore-from}
 * @param spaceProblem the one of the problems that says that its disk is nearly full
 * @param dormant the groups of the extensions of which it runs a member only because they exist
 * @param idleConsumers see {@link HeldEvents}
 * @param unreadable the stored data that its build needs and cannot read
 * @param omitted the data of another type that its watches leave out
 * @param uptime in milliseconds; 0 from version 0.5
 * @param parts the replicated parts that the journal does not operate; empty from version 0.6
 * @param valueWarnings the values that it has accepted, and that may not come back as given
 */
@API(status = API.Status.INTERNAL)
public record NodeInfo(
    String node,
    List<Replica> replicas,
    List<String> extensions,
    List<String> clients,
    List<String> erased,
    boolean starting,
    long usedBytes,
    long freeBytes,
    List<String> listed,
    int replicationFactor,
    List<String> problems,
    Optional<String> failure,
    Optional<Backups> backups,
    Optional<Restore> restore,
    Optional<String> spaceProblem,
    List<String> dormant,
    List<String> idleConsumers,
    List<String> unreadable,
    List<String> omitted,
    long uptime,
    Optional<List<Part>> parts,
    List<String> valueWarnings)
    implements Wire {

  public NodeInfo {
    idleConsumers = idleConsumers == null ? List.of() : idleConsumers; // absent from version 0.4
    dormant = dormant == null ? List.of() : dormant;
    unreadable = unreadable == null ? List.of() : unreadable; // absent from version 0.5
    omitted = omitted == null ? List.of() : omitted;
    valueWarnings = valueWarnings == null ? List.of() : valueWarnings; // absent from version 0.6
  }

  /**
   * @param lastContact when it last had a leader, in epoch milliseconds; 0 if not since its start
   */
  public record Replica(int group, long bytes, long lastContact) {}

  /**
   * The state of a task that one node at a time runs.
   *
   * @param failures the number of attempts that have failed since the task became due
   * @param failure the reason, until an attempt on this node succeeds
   */
  public record Task(boolean running, int failures, Optional<String> failure) {
    public static final Task IDLE = new Task(false, 0, Optional.empty());

    /** Returns the state of a node that leaves its turn to any other. */
    public static Task unable(Optional<String> reason) {
      return new Task(false, Integer.MAX_VALUE, reason);
    }

    /** Returns whether the failure says why the node cannot try, and not how an attempt ended. */
    public boolean cannotTry() {
      return failures == Integer.MAX_VALUE;
    }
  }

  public record Backups(Task task, Optional<StoredBackup> newest) {}

  /**
   * @param startedAt in epoch milliseconds
   */
  public record StoredBackup(String file, long startedAt, long bytes) {}

  /**
   * @param obstacle why the node holds its requests back, or why the setting has no effect
   * @param task empty if the node lacks the file
   * @param reaches the time that its files would restore, in epoch milliseconds; the maximum until
   *     it has read them
   * @param doubts whether its files are damaged, incomplete or changing, which stops all nodes
   * @param target its setting {@code restore-to} or {@code restore-until}, in words
   * @param loading the groups of the extensions into which it is loading their restored state
   */
  public record Restore(
      Optional<String> obstacle,
      Optional<Task> task,
      long reaches,
      boolean doubts,
      Optional<String> target,
      List<String> loading) {
    public Restore {
      loading = loading == null ? List.of() : loading; // absent from version 0.6
    }
  }

  /** Returns the groups of the extensions of which it runs a member, dormant or not. */
  public List<String> members() {
    return Stream.concat(extensions.stream(), dormant.stream()).distinct().toList();
  }

  public Optional<StoredBackup> newestBackup() {
    return backups.flatMap(Backups::newest);
  }

  public Optional<Replica> replica(int group) {
    return replicas.stream().filter(it -> it.group() == group).findFirst();
  }
}
