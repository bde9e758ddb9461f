package dev.troupe.simulation.explain;

import dev.troupe.simulation.explain.Entry.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the actions of the application that explain a failure and fit on a screen.
 *
 * <p>The direct causes of the failed step show only the last half of most defects: a duplicate has
 * an original, and a wrong state has an earlier write. So the selection adds, in this order of
 * priority, the writes that were repeated, lost or changed, the entries that mention a value named
 * in the failure, those that share a rare value with the chain, what the chain's actors did around
 * their latest restart, and their lost messages and writes. Those of them that are in the {@link
 * CausalPast} of the failed step form the causal chain.
 *
 * <p>If the test notices the failure later, the chain ends with the last selected action of the
 * actors that the failure names, or that faults have disturbed most.
 */
final class Selection {

  private static final int MAX_LINES = 20;
  private static final int MAX_CHAIN = 8;
  private static final int MAX_HISTORY = 10;

  /** A value that occurs more often than this does not identify a request. */
  private static final int RARE = 12;

  private final List<Entry> all;
  private final long end;
  private final Set<Entry> chain = new LinkedHashSet<>();
  private final Set<Entry> shown = new LinkedHashSet<>();
  private final Optional<Entry> guess;

  /**
   * @param ofFailedStep the entries of the step that failed; empty if no step did
   * @param hasStepFailed if so, and the step has no entries, there is no chain
   * @param failure the text of the failure
   */
  Selection(
      List<Entry> all, List<Entry> ofFailedStep, boolean hasStepFailed, String failure, long end) {
    this.all = all;
    this.end = end;
    for (Entry last : latest(ofFailedStep, 3).reversed()) {
      for (Entry link = last; link != null && chain.size() < MAX_CHAIN; link = link.cause) {
        chain.add(link);
      }
    }
    shown.addAll(chain);
    List<Entry> named = namedIn(failure);
    List<Entry> focus = chain.isEmpty() ? withoutChain(named) : List.copyOf(chain);
    focus.forEach(this::show);
    List<Entry> suspects = suspects(named.isEmpty() ? focus : named);
    suspects.forEach(this::show);
    sharingRareValues(suspects).forEach(this::show);
    showNamed(named);
    sharingRareValues(focus).forEach(this::show);
    List<String> actors = focus.stream().flatMap(Entry::actors).distinct().toList();
    actors.forEach(actor -> aroundLatestStart(actor).forEach(this::show));
    long first = focus.stream().mapToLong(entry -> entry.at.index()).min().orElse(0);
    if (shown.stream().noneMatch(entry -> entry.isLost(end) || entry.at.index() < first)) {
      latest(where(it -> it.isLost(end) && it.actors().anyMatch(actors::contains)), 2)
          .forEach(this::show);
    }
    guess = hasStepFailed ? Optional.empty() : lastShownAction(focus);
    guess.ifPresent(chain::add);
    Set<Entry> past = CausalPast.of(chain, all);
    shown.stream().filter(past::contains).forEach(chain::add);
  }

  /** Returns the last shown action of the actors that take part in the entries. */
  private Optional<Entry> lastShownAction(List<Entry> entries) {
    List<String> actors = entries.stream().flatMap(Entry::actors).distinct().toList();
    return shown.stream()
        .filter(it -> entries.contains(it) || it.actors().anyMatch(actors::contains))
        .max(Comparator.comparingLong(it -> it.at.index()));
  }

  /** Returns the end of the chain if the test noticed the failure later. */
  Optional<Entry> guess() {
    return guess;
  }

  /** Returns the class of an entry in the style sheet. */
  String styleOf(Entry entry) {
    return switch (entry.kind) {
      case FAULT -> "fault";
      case CLUSTER -> "cluster";
      default -> chain.contains(entry) ? "chain" : shown.contains(entry) ? "related" : "context";
    };
  }

  /** Returns the shown entries that led to the failure. */
  Set<Entry> chain() {
    return chain;
  }

  /** Returns the chain and the related entries. */
  Set<Entry> shown() {
    return shown;
  }

  /** Falls back on the actions that faults have disturbed most. */
  private List<Entry> withoutChain(List<Entry> named) {
    return Stream.of(
            latest(named, 3),
            latest(where(Entry::isSuspect), 2),
            latest(where(Entry::isUnknownToItsRequester), 2),
            latest(where(entry -> entry.isLost(end)), 3),
            latest(all, 3))
        .filter(entries -> !entries.isEmpty())
        .findFirst()
        .orElse(List.of())
        .reversed();
  }

  /** Returns the latest suspects among the actions of the actors that take part in the entries. */
  private List<Entry> suspects(List<Entry> entries) {
    List<String> actors = entries.stream().flatMap(Entry::actors).distinct().toList();
    return latest(where(it -> it.isSuspect() && it.actors().anyMatch(actors::contains)), 2)
        .reversed();
  }

  /** The writes and recoveries are the history of a value that occurs often, such as an entity. */
  private void showNamed(List<Entry> named) {
    var history =
        named.stream().filter(it -> it.kind == Kind.WRITE || it.kind == Kind.START).toList();
    if (named.size() > RARE && !history.isEmpty()) {
      latest(history, MAX_HISTORY).reversed().forEach(this::add);
    } else {
      latest(named, 6).reversed().forEach(this::show);
    }
  }

  /** Shows an entry with its cause, what else that cause led to, and what a write led to. */
  private void show(Entry entry) {
    List<Entry> group = new ArrayList<>(List.of(entry));
    if (entry.cause != null && entry.kind != Kind.START) {
      group.add(entry.cause);
      group.addAll(where(it -> it.cause == entry.cause && it.at.step() == entry.at.step()));
    }
    if (entry.kind == Kind.WRITE) {
      group.addAll(
          where(it -> it.cause == entry && it.kind == Kind.MESSAGE).stream().limit(1).toList());
    }
    group.stream().distinct().limit(4).forEach(this::add);
  }

  private void add(Entry entry) {
    if (shown.size() < MAX_LINES) {
      shown.add(entry);
    }
  }

  /** Returns the entries with the rarest value, or entity id, that the failure's text contains. */
  private List<Entry> namedIn(String failure) {
    return Stream.of(failure.replaceFirst("'[^']*'", "").split("[^\\p{L}\\p{N}_=.-]+"))
        .flatMap(word -> Stream.of(word, word.replaceFirst(".*=", "").replaceFirst("\\.$", "")))
        .filter(word -> !word.isEmpty() && !Description.isNumber(word))
        .distinct()
        .limit(100)
        .map(word -> where(entry -> mentions(entry, word)))
        .filter(entries -> !entries.isEmpty())
        .min(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private static boolean mentions(Entry entry, String word) {
    return entry.values().contains(word) || entry.actors().anyMatch(it -> it.endsWith("/" + word));
  }

  /** Returns the entries that share the rarest value of each of these, if it is rare. */
  private List<Entry> sharingRareValues(List<Entry> focus) {
    return focus.stream()
        .flatMap(entry -> sharingRarestValue(entry).stream())
        .sorted(Comparator.comparingInt(List::size))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** Numbers are often equal by chance, so they rank last, and count only for the same actor. */
  private Optional<List<Entry>> sharingRarestValue(Entry entry) {
    String owner = entry.actors().findFirst().orElse("");
    Predicate<Entry> isOfOwner = other -> other.actors().anyMatch(owner::equals);
    return rarest(entry, false, other -> true).or(() -> rarest(entry, true, isOfOwner));
  }

  private Optional<List<Entry>> rarest(Entry entry, boolean ofNumbers, Predicate<Entry> among) {
    return entry.values().stream()
        .filter(value -> Description.isNumber(value) == ofNumbers)
        .map(value -> withoutMiddleRetries(where(among.and(it -> it.values().contains(value)))))
        .filter(group -> group.size() > 1 && group.size() <= RARE)
        .min(Comparator.comparingInt(List::size));
  }

  /** Keeps the first and the last of each run of equal messages. */
  private static List<Entry> withoutMiddleRetries(List<Entry> entries) {
    Map<String, List<Entry>> equal = new LinkedHashMap<>();
    entries.forEach(it -> equal.computeIfAbsent(it.retryKey(), key -> new ArrayList<>()).add(it));
    return equal.values().stream()
        .flatMap(some -> Stream.of(some.getFirst(), some.getLast()).distinct())
        .toList();
  }

  /** Returns an actor's latest restart, and its last actions before that. */
  private List<Entry> aroundLatestStart(String actor) {
    List<Entry> own = where(entry -> entry.actors().findFirst().filter(actor::equals).isPresent());
    int start = own.size() - 1;
    while (start >= 0 && own.get(start).kind != Kind.START) {
      start--;
    }
    List<Entry> before =
        own.subList(0, Math.max(0, start)).stream().filter(it -> it.kind != Kind.START).toList();
    if (before.isEmpty()) {
      return List.of();
    }
    int more = before.stream().anyMatch(shown::contains) ? 1 : 2;
    return Stream.concat(Stream.of(own.get(start)), latest(before, more).reversed().stream())
        .toList();
  }

  private List<Entry> where(Predicate<Entry> condition) {
    return all.stream().filter(condition).toList();
  }

  static <T> List<T> latest(List<T> all, int count) {
    return all.subList(Math.max(0, all.size() - count), all.size());
  }
}
