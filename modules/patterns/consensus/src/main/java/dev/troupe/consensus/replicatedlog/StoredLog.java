package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A member's persistent state, built from its events. It is mutable; {@link Image} is its snapshot.
 */
@API(status = API.Status.INTERNAL)
public final class StoredLog {

  /**
   * @param snapshot empty until the first snapshot is taken
   * @param entries the entries after the snapshot
   * @param identity the identity of this journal; 0 if it predates identities
   * @param founders the initial voters of a log that predates configuration entries
   */
  public record Image(
      long term,
      Optional<NodeId> votedFor,
      Optional<Snapshot> snapshot,
      @Entries List<Entry> entries,
      long identity,
      Optional<Members> founders,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Event.Witnessed> witnessed)
      implements Wire {

    public Image {
      founders = founders == null ? Optional.empty() : founders; // absent in older stored data
      witnessed = witnessed == null ? Optional.empty() : witnessed;
    }

    @JsonIgnore
    public boolean isBlank() {
      return snapshot.isEmpty() && entries.isEmpty();
    }
  }

  private long identity;
  private Optional<Members> founders = Optional.empty();
  private Optional<Event.Witnessed> witnessed = Optional.empty();
  private long term;
  private Optional<NodeId> votedFor = Optional.empty();
  private Optional<Snapshot> snapshot = Optional.empty();
  private List<Entry> entries = new ArrayList<>();

  /** Not derived from events, see {@link Event.Compacted}. */
  private Optional<Snapshot> kept = Optional.empty();

  /** The state of a member that has never voted or acknowledged anything. */
  public static final Image BLANK = new StoredLog().image();

  public static StoredLog of(Image image) {
    var log = new StoredLog();
    log.term = image.term();
    log.votedFor = image.votedFor();
    log.snapshot = image.snapshot();
    log.entries = new ArrayList<>(image.entries());
    log.identity = image.identity();
    log.founders = image.founders();
    log.witnessed = image.witnessed();
    return log;
  }

  public Image image() {
    return new Image(term, votedFor, snapshot, List.copyOf(entries), identity, founders, witnessed);
  }

  /** The last index that the snapshot covers. */
  long base() {
    return snapshot.map(Snapshot::index).orElse(0L);
  }

  public long last() {
    return base() + entries.size();
  }

  public long lastTerm() {
    return entries.isEmpty() ? snapshot.map(Snapshot::term).orElse(0L) : entries.getLast().term();
  }

  /** Supplies the snapshot for the next {@link Event.Compacted} with its index. */
  public void keep(Snapshot taken) {
    kept = Optional.of(taken);
  }

  /** Truncates the log up to the snapshot, unless a newer snapshot has already done so. */
  public StoredLog compactTo(Snapshot taken) {
    if (taken.index() > base()) {
      keep(taken);
      compact(taken.index());
    }
    return this;
  }

  /**
   * @throws IllegalStateException if the event contradicts the state. The journal is then corrupt,
   *     and voting with it would be unsafe
   */
  public StoredLog apply(Event event) {
    switch (event) {
      case Event.Identified(long random) -> identity = random;
      case Event.Adopted(Members members) -> founders = Optional.of(members);
      case Event.Witnessed known -> witnessed = Optional.of(known);
      case Event.TermStarted(long started) -> start(started, Optional.empty(), event);
      case Event.VoteCast(long cast, NodeId candidate) ->
          start(cast, Optional.of(candidate), event);
      case Event.Appended(List<Entry> more) -> more.forEach(this::append);
      case Event.Truncated(long from) -> truncate(from);
      case Event.Compacted(long index, long indexTerm) -> compact(index);
      case Event.Installed(Snapshot installed) -> replaceBy(installed);
    }
    return this;
  }

  private void start(long newer, Optional<NodeId> vote, Event event) {
    boolean firstVote = newer == term && vote.isPresent() && votedFor.isEmpty();
    if (newer <= term && !firstVote) {
      throw new IllegalStateException(
          "%s cannot follow term %d with a vote for %s".formatted(event, term, votedFor));
    }
    term = newer;
    votedFor = vote;
  }

  private void append(Entry entry) {
    if (entry.index() != last() + 1) {
      throw new IllegalStateException(
          "entry %d cannot follow entry %d".formatted(entry.index(), last()));
    }
    entries.add(entry);
  }

  private void truncate(long from) {
    if (from <= base() || from > last() + 1) {
      throw new IllegalStateException(
          "cannot truncate from %d: the log has entries %d to %d"
              .formatted(from, base() + 1, last()));
    }
    entries.subList((int) (from - base() - 1), entries.size()).clear();
  }

  /** During a replay there is no snapshot for the event, so the entries are kept. */
  private void compact(long index) {
    if (kept.isPresent() && kept.get().index() == index) {
      replaceBy(kept.get());
      kept = Optional.empty();
    }
  }

  /** Later entries stay if the log has the snapshot's last entry (Raft §7). */
  private void replaceBy(Snapshot newer) {
    boolean here =
        newer.index() > base()
            && newer.index() <= last()
            && entries.get((int) (newer.index() - base() - 1)).term() == newer.term();
    entries =
        here
            ? new ArrayList<>(entries.subList((int) (newer.index() - base()), entries.size()))
            : new ArrayList<>();
    snapshot = Optional.of(newer);
  }
}
