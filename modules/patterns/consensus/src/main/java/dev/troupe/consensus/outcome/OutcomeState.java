package dev.troupe.consensus.outcome;

import dev.troupe.consensus.outcome.OutcomeLog.Build;
import dev.troupe.consensus.outcome.OutcomeLog.Commit;
import dev.troupe.consensus.outcome.OutcomeLog.Diverged;
import dev.troupe.consensus.outcome.OutcomeLog.Edit;
import dev.troupe.consensus.outcome.OutcomeLog.Part;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state of a replica. Immutable, and stored.
 *
 * @param revision the number of commits
 * @param document the application's state. It is absent before the first commit, and on a replica
 *     that has diverged. Nothing else depends on it, so all the rest is equal on all replicas
 * @param checksum that of the voter that computed the document
 * @param needsWhole whether some replica lacks the document
 * @param uploads the parts of incomplete commits
 */
@API(status = API.Status.INTERNAL)
public record OutcomeState(
    long revision,
    Optional<Bytes> document,
    long checksum,
    boolean needsWhole,
    Replies replies,
    PSortedMap<String, Build> builds,
    PSortedMap<Long, List<Bytes>> uploads) {

  public static final OutcomeState EMPTY =
      new OutcomeState(
          0, Optional.empty(), 0, true, Replies.EMPTY, TreePMap.empty(), TreePMap.empty());

  /**
   * @param time the group time in milliseconds
   * @param maxBytes the limit of the recent replies
   */
  public OutcomeState apply(OutcomeLog.Entry entry, long time, long maxBytes) {
    return switch (entry) {
      case Build build -> with(replies, builds.plus(build.voter(), build), uploads);
      case Diverged diverged ->
          new OutcomeState(revision, document, checksum, true, replies, builds, uploads);
      case Part part -> receive(part, time, maxBytes);
    };
  }

  public OutcomeState with(GroupRows rows) {
    return with(replies.with(new KeyedReplies(replies.byKey(), rows)), builds, uploads);
  }

  /** Returns this state without the replies that have expired. */
  public OutcomeState at(long time) {
    return with(replies.evict(time, Long.MAX_VALUE), builds, uploads);
  }

  private OutcomeState with(
      Replies replies, PSortedMap<String, Build> builds, PSortedMap<Long, List<Bytes>> uploads) {
    return new OutcomeState(revision, document, checksum, needsWhole, replies, builds, uploads);
  }

  private OutcomeState receive(Part part, long time, long maxBytes) {
    var parts = new ArrayList<>(uploads.getOrDefault(part.upload(), List.of()));
    if (part.revision() != revision || part.number() != parts.size()) {
      return this;
    }
    parts.add(part.bytes());
    if (parts.size() < part.count()) {
      return with(replies, builds, uploads.plus(part.upload(), parts));
    }
    var whole = new ByteArrayOutputStream();
    parts.forEach(it -> whole.writeBytes(it.array()));
    var commit = (Commit) OutcomeLog.RECORDS.message(whole.toByteArray());
    byte[] base = document.orElse(Bytes.NONE).array();
    return new OutcomeState(
            revision + 1,
            commit
                .edit()
                .map(it -> new Bytes(Delta.apply(base, it.delta().array())))
                .or(() -> document),
            commit.edit().map(Edit::checksum).orElse(checksum),
            needsWhole && commit.edit().filter(Edit::isWhole).isEmpty(),
            replies
                .evict(time, maxBytes)
                .plus(commit, time, maxBytes), // never evicts the new replies
            builds,
            TreePMap.empty())
        .verified();
  }

  /** Returns this state without its document if that differs from the group's. */
  public OutcomeState verified() {
    var intact = document.filter(it -> OutcomeLog.checksumOf(it) == checksum);
    return new OutcomeState(revision, intact, checksum, needsWhole, replies, builds, uploads);
  }

  /**
   * Returns this state without what belongs to the voters and sessions of the former group.
   *
   * @param firstRevision one that neither group has had, so that no pending commit applies
   */
  public OutcomeState afterRestore(long firstRevision) {
    var byKey = Replies.EMPTY.with(replies.keyed());
    return new OutcomeState(
        revision == 0 ? 0 : firstRevision,
        document,
        checksum,
        needsWhole,
        byKey,
        TreePMap.empty(),
        TreePMap.empty());
  }

  public boolean hasDiverged() {
    return revision > 0 && document.isEmpty();
  }

  /** Returns the builds that these voters have announced. */
  public List<Build> buildsOf(List<NodeId> voters) {
    return voters.stream().map(it -> builds.get(it.name())).filter(Objects::nonNull).toList();
  }

  /**
   * Returns the digest of the state that becomes the first document: the one that most voters have.
   * It is empty while further announcements could change that.
   */
  public Optional<Long> commonDigest(List<NodeId> voters) {
    var announced = buildsOf(voters);
    var digests = announced.stream().flatMap(it -> it.digest().stream()).toList();
    return digests.stream()
        .max(Comparator.comparingInt(it -> Collections.frequency(digests, it)))
        .filter(
            it ->
                announced.size() == voters.size()
                    || 2 * Collections.frequency(digests, it) > voters.size());
  }
}
