package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Entry.NewMembers;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** A member's log in memory: the entries after a base index, and the configurations among them. */
final class Log {

  private long base;
  private long baseTerm;
  private final List<Entry> entries = new ArrayList<>();

  /** The configurations by the index of their entries. The first is in effect at the base. */
  private final TreeMap<Long, Members> members = new TreeMap<>();

  /** Creates a log without entries, at index 0 or after a snapshot. */
  Log(long base, long baseTerm, Members atBase) {
    reset(base, baseTerm, atBase);
  }

  private void reset(long newBase, long newTerm, Members atBase) {
    base = newBase;
    baseTerm = newTerm;
    entries.clear();

    members.clear();
    members.put(newBase, atBase);
  }

  /** Sets the initial configuration of a blank log. */
  void found(Members founders) {
    members.put(0L, founders);
  }

  /** The index before the first entry in memory. */
  long base() {
    return base;
  }

  long lastIndex() {
    return base + entries.size();
  }

  long lastTerm() {
    return entries.isEmpty() ? baseTerm : entries.getLast().term();
  }

  /** The latest timestamp of the entries in memory, or 0 if none has one. */
  long millis() {
    return entries.stream().mapToLong(Entry::moment).max().orElse(0);
  }

  /** Whether the term at this index is known: the index is the base, or its entry is in memory. */
  boolean reaches(long index) {
    return index >= base && index <= lastIndex();
  }

  long term(long index) {
    return index == base ? baseTerm : get(index).term();
  }

  Entry get(long index) {
    return entries.get((int) (index - base - 1));
  }

  boolean has(long index, long term) {
    return reaches(index) && term(index) == term;
  }

  /** Returns the entries from this index that fit the limits, but at least one if there is any. */
  List<Entry> from(long index, int maxEntries, long maxBytes) {
    int begin = (int) (index - base - 1);
    int end = begin;
    long taken = 0;
    while (end < entries.size() && end - begin < maxEntries) {
      taken += entries.get(end).bytes();
      if (end > begin && taken > maxBytes) {
        break;
      }
      end++;
    }
    return List.copyOf(entries.subList(begin, end));
  }

  /**
   * Whether a candidate's log is at least as up to date as this one (Raft §5.4.1). The last term
   * decides, and the length only breaks a tie.
   */
  boolean isNoNewerThan(long otherIndex, long otherTerm) {
    return otherTerm > lastTerm() || otherTerm == lastTerm() && otherIndex >= lastIndex();
  }

  void append(Collection<Entry> more) {
    more.forEach(this::append);
  }

  void append(Entry entry) {
    if (entry.index() != lastIndex() + 1) {
      throw new IllegalStateException(
          "entry %d cannot follow %d".formatted(entry.index(), lastIndex()));
    }
    entries.add(entry);

    if (entry.payload() instanceof NewMembers(var named)) {
      members.put(entry.index(), named);
    }
  }

  /** Removes the entries from this index on, and reverts to the configuration before them. */
  void truncate(long from) {
    while (lastIndex() >= from) {
      entries.removeLast();
    }
    members.tailMap(from, true).clear();
  }

  /** Removes the entries up to this index, which must be in memory. */
  void cut(long upTo) {
    long newTerm = term(upTo);
    Members atBase = membersAt(upTo);
    entries.subList(0, (int) (upTo - base)).clear();
    base = upTo;
    baseTerm = newTerm;
    members.headMap(upTo, true).clear();
    members.put(upTo, atBase);
  }

  /**
   * Restarts the log after a snapshot. Later entries stay if the log has the snapshot's last entry.
   */
  void install(Snapshot snapshot) {
    if (has(snapshot.index(), snapshot.term())) {
      cut(snapshot.index());
    } else {
      reset(snapshot.index(), snapshot.term(), snapshot.members());
    }
  }

  /** The newest configuration, which is in effect whether committed or not (thesis §4.1). */
  Members members() {
    return members.lastEntry().getValue();
  }

  /** The index of the newest configuration's entry. */
  long membersIndex() {
    return members.lastKey();
  }

  Members membersAt(long index) {
    return members.floorEntry(index).getValue();
  }

  /** The first index in memory that has the same term as this index. */
  long firstOfTermAt(long index) {
    long term = term(index);
    long first = index;
    while (first - 1 > base && term(first - 1) == term) {
      first--;
    }
    return first;
  }
}
