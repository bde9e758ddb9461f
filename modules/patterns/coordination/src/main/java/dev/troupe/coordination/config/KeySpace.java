package dev.troupe.coordination.config;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.Attached;
import dev.troupe.coordination.ReplyBudget;
import dev.troupe.coordination.Sizes;
import dev.troupe.coordination.config.Key.Browse;
import dev.troupe.coordination.config.Key.Compacted;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Different;
import dev.troupe.coordination.config.Key.Entry;
import dev.troupe.coordination.config.Key.Event;
import dev.troupe.coordination.config.Key.Events;
import dev.troupe.coordination.config.Key.Get;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Key.Page;
import dev.troupe.coordination.config.Key.Watch;
import dev.troupe.coordination.config.Key.WatchReply;
import dev.troupe.coordination.config.Key.Write;
import dev.troupe.coordination.config.Key.Written;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All keys, and the latest writes for watchers.
 *
 * @param history the events of each revision, without gaps
 * @param kept the number of revisions to retain
 * @param revision the revision of the latest write
 * @param historyBytes the estimated heap use of the history
 */
@API(status = API.Status.INTERNAL)
public record KeySpace(
    PSortedMap<String, Value> values,
    PSortedMap<Long, List<Event>> history,
    Attached leases,
    int kept,
    long revision,
    long bytes,
    long historyBytes) {

  /** The heap that a key or an event uses, apart from its characters. */
  private static final int ENTRY_BYTES = 200;

  /** The field names and the revision of an event in a reply. */
  private static final int EVENT_WIRE_BYTES = 32;

  /** The events of one revision go into one reply, which must fit a remoting frame. */
  private static final int MAX_REVISION_WIRE_BYTES = 200 * 1024;

  /**
   * The value of a key.
   *
   * @param version the number of writes since the key was created
   */
  public record Value(String text, long version, long revision, long lease) {}

  /** Returns an empty key space that retains this many revisions. */
  public static KeySpace empty(int kept) {
    return new KeySpace(TreePMap.empty(), TreePMap.empty(), Attached.NONE, kept, 0, 0, 0);
  }

  /** Changes the number of retained revisions, starting with the next write. */
  public KeySpace keeping(int revisions) {
    return new KeySpace(values, history, leases, revisions, revision, bytes, historyBytes);
  }

  /** Drops the oldest revisions until the history fits. The newest revision always stays. */
  public KeySpace withHistoryWithin(long maxBytes) {
    KeySpace trimmed = this;
    while (trimmed.historyBytes > maxBytes && trimmed.history.size() > 1) {
      trimmed = trimmed.withoutOldestRevision();
    }
    return trimmed;
  }

  /** Continues after a higher revision, which makes all watchers read their keys again. */
  public KeySpace continuingAfter(long used) {
    return new KeySpace(values, TreePMap.empty(), leases, kept, used, bytes, 0);
  }

  private KeySpace withoutOldestRevision() {
    long oldest = history.firstKey();
    return new KeySpace(
        values,
        history.minus(oldest),
        leases,
        kept,
        revision,
        bytes,
        historyBytes - bytes(history.get(oldest)));
  }

  /** Returns this state with {@link #bytes} computed from its content, for older snapshots. */
  public KeySpace recounted() {
    return new KeySpace(
        values,
        history,
        leases,
        kept,
        revision,
        values.entrySet().stream().mapToLong(it -> bytes(it.getKey(), it.getValue())).sum(),
        history.values().stream().mapToLong(KeySpace::bytes).sum());
  }

  private static long bytes(String key, Value value) {
    return value == null ? 0 : ENTRY_BYTES + Sizes.of(key, value.text());
  }

  private static long bytes(List<Event> events) {
    return events.stream().mapToLong(event -> ENTRY_BYTES + textBytes(event)).sum();
  }

  private static long textBytes(Event event) {
    return Sizes.of(event.key(), event.value().orElse(""));
  }

  /** Returns the number of entries that count towards {@code max-entries}. */
  public int size() {
    return values.size();
  }

  public Step<KeySpace> apply(Write write) {
    var budget = new ReplyBudget();
    List<Entry> different =
        write.when().stream()
            .filter(it -> !holds(it))
            .map(it -> entry(it.key()))
            .takeWhile(it -> budget.add(it.key(), it.value().orElse("")))
            .toList();
    if (!different.isEmpty()) {
      return Step.of(this, new Different(revision, different));
    }
    if (write.then().isEmpty()) {
      return Step.refused(this, "the write has no operations: add at least one put or delete");
    }
    return write(write.then(), write.lease());
  }

  private boolean holds(Condition condition) {
    Entry entry = entry(condition.key());
    return condition.version().map(it -> it == entry.version()).orElse(true)
        && condition.revision().map(it -> it == entry.revision()).orElse(true)
        && (condition.value().isEmpty() || condition.value().equals(entry.value()));
  }

  private Entry entry(String key) {
    Value value = values.get(key);
    return value == null
        ? new Entry(key, Optional.empty(), 0, 0, 0)
        : new Entry(
            key, Optional.of(value.text()), value.version(), value.revision(), value.lease());
  }

  private Step<KeySpace> write(List<Operation> operations, long lease) {
    long next = revision + 1;
    var now = values;
    var attached = leases;
    long used = bytes;
    var events = new ArrayList<Event>();
    for (Operation operation : operations) {
      String key = operation.key();
      Value before = now.get(key);
      if (before != null && before.lease() != 0) {
        attached = attached.minus(before.lease(), key);
      }
      if (operation.value().isPresent()) {
        long version = before == null ? 1 : before.version() + 1;
        now = now.plus(key, new Value(operation.value().get(), version, next, lease));
        attached = lease == 0 ? attached : attached.plus(lease, key, next);
      } else {
        now = now.minus(key);
      }
      used += bytes(key, now.get(key)) - bytes(key, before);
      events.add(new Event(next, key, operation.value()));
    }
    var written =
        new KeySpace(
            now,
            history.plus(next, List.copyOf(events)),
            attached,
            kept,
            next,
            used,
            historyBytes + bytes(events));
    while (written.history.size() > kept) {
      written = written.withoutOldestRevision();
    }
    var touched = new LinkedHashSet<String>();
    events.forEach(event -> touched.add(Key.topic(event.key())));
    return Step.of(written, new Written(next)).touching(List.copyOf(touched));
  }

  public Optional<?> answer(Ask<?> question) {
    return switch (question) {
      case Get(String key) -> Optional.of(entry(key));
      case Browse browse -> Optional.of(page(browse));
      case Watch watch -> events(watch);
      default -> throw new IllegalArgumentException("not a key query: " + question);
    };
  }

  private Page page(Browse browse) {
    String from =
        browse.after().compareTo(browse.beginning()) > 0 ? browse.after() : browse.beginning();
    var entries = new ArrayList<Entry>();
    var budget = new ReplyBudget();
    boolean inclusive = browse.after().isEmpty() || !from.equals(browse.after());
    for (String key : values.tailMap(from, inclusive).keySet()) {
      if (!key.startsWith(browse.beginning())) {
        break;
      }
      // A page cannot end with the empty key, because an empty cursor asks for the first page.
      boolean mayEnd = entries.isEmpty() || !entries.getLast().key().isEmpty();
      boolean fits = budget.addToPage(key, values.get(key).text());
      if (mayEnd && (!fits || browse.most() >= 0 && entries.size() >= browse.most())) {
        return new Page(revision, entries, true);
      }
      entries.add(entry(key));
    }
    return new Page(revision, entries, false);
  }

  /** Returns whole revisions, so that a watcher never sees part of an atomic write. */
  private Optional<WatchReply> events(Watch watch) {
    long oldest = history.isEmpty() ? revision + 1 : history.firstKey();
    if (watch.after() + 1 < oldest) {
      return Optional.of(new Compacted(oldest));
    }
    var events = new ArrayList<Event>();
    var budget = new ReplyBudget();
    for (List<Event> together : history.tailMap(watch.after(), false).values()) {
      long current = together.getFirst().revision();
      var matching =
          together.stream().filter(it -> it.key().startsWith(watch.beginning())).toList();
      boolean fits =
          matching.stream().allMatch(it -> budget.addToPage(it.key(), it.value().orElse("")));
      if (!fits && !events.isEmpty()) {
        return Optional.of(new Events(events, current - 1));
      }
      if (!fits
          && matching.stream().mapToLong(it -> EVENT_WIRE_BYTES + textBytes(it)).sum()
              > MAX_REVISION_WIRE_BYTES) {
        return Optional.of(new Compacted(current + 1));
      }
      events.addAll(matching);
      if (!fits || events.size() >= watch.most()) {
        return Optional.of(new Events(events, current));
      }
    }
    return events.isEmpty() ? Optional.empty() : Optional.of(new Events(events, revision));
  }

  /** Releases everything that is attached to a lease that has ended. */
  public Step<KeySpace> leaseEnded(long lease) {
    List<Operation> gone = leases.names(lease).stream().map(Operation::delete).toList();
    return gone.isEmpty() ? Step.of(this, null) : write(gone, 0);
  }
}
