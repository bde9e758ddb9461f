package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.Internal;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.StoredLog;
import org.apiguardian.api.API;

/**
 * The random identity of this member's journal, which accompanies each of its messages. The member
 * counts as a voter only while the configuration records this identity; see {@link Readmission}.
 */
@API(status = API.Status.INTERNAL)
public final class JournalIdentity {

  private final Server server;
  private long value;
  private boolean hasLostVote;

  /** A blank journal gets a new identity. A journal that predates identities keeps 0. */
  JournalIdentity(Server server, StoredLog.Image stored) {
    this.server = server;
    if (stored.founders().isPresent() || stored.identity() != 0) {
      value = stored.identity();
    } else if (stored.isBlank()) {
      generate();
    } else if (server.log.membersIndex() == 0) {
      server.persist(new Event.Adopted(server.members()));
    }
  }

  private void generate() {
    value = 1 + server.random.nextLong(Long.MAX_VALUE - 1);
    server.persist(new Event.Identified(value));
  }

  long value() {
    return value;
  }

  boolean hasLostVote() {
    return hasLostVote;
  }

  /**
   * Gives up the vote after a loss. An only voter keeps it, because no leader could re-admit it.
   */
  public void recovered(Internal.Loss loss) {
    if (loss == Internal.Loss.NONE) {
      return;
    }
    if (loss == Internal.Loss.SNAPSHOT && isOnlyVoter()) {
      throw new IllegalStateException(
          "the snapshot of group %s is missing, and no other voter has its data. Put the snapshot folder back, or empty the data directory and restore a backup"
              .formatted(server.group));
    }
    server.report("log-incomplete");
    if (!isOnlyVoter()) {
      renew();
    }
  }

  boolean isOnlyVoter() {
    return server.electing().voters().stream().allMatch(server.self::equals);
  }

  /** Gives up the vote of a journal that has lost data, until a leader re-admits this member. */
  void renew() {
    generate();
    checkVote(server.members());
  }

  /** Notes whether this configuration names this member as a voter with another journal. */
  void checkVote(Members known) {
    boolean lost = known.isVoter(server.self) && !known.isVoter(server.self, value);
    if (lost && !hasLostVote) {
      server.warn(
          "This member of group %s has no vote, because its disk is empty or has lost data. The leader re-admits it once it has caught up. If there is no leader because too many disks were lost, force a new cluster with 'troupe force-new-cluster' or, without the cluster journal, on a member that has the data (FoundAnew)."
              .formatted(server.group));
    }
    hasLostVote = lost;
  }
}
