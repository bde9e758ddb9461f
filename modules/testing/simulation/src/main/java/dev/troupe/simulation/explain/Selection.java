package dev.troupe.simulation.explain;

import dev.troupe.simulation.explain.Entry.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the actions of the application that explain a failure and fit on a screen.
 *
 * <p>The causal chain alone shows only the last half of most defects: a duplicate has an original,
 * and a wrong state has an earlier write. So the selection adds, in this order of priority, the
 * entries that mention a value named in the failure, those that share a rare value with the chain,
 * what the chain's actors did around their latest restart, and their lost messages and writes.
 */
final class Selection {

  private static final int MAX_LINES = 20;
  private static final int MAX_CHAIN = 8;

  /** A value that occurs more often than this does not identify a request. */
  private static final int RARE = 12;

  private final List<Entry> all;
  private final long end;
  private final Set<Entry> chain = new LinkedHashSet<>();
  private final Set<Entry> shown = new LinkedHashSet<>();

  /**
   * @param ofFailedStep the entries of the step that failed; empty if no step did
   * @param failure the text of the failure
   */
  Selection(List<Entry> all, List<Entry> ofFailedStep, String failure, long end) {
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
    Stream.concat(focus.stream(), latest(named, 6).reversed().stream()).forEach(this::show);
    sharingRareValues(focus).forEach(this::show);
    List<String> actors = focus.stream().flatMap(Entry::actors).distinct().toList();
    actors.forEach(actor -> aroundLatestStart(actor).forEach(this::show));
    long first = focus.stream().mapToLong(entry -> entry.at.index()).min().orElse(0);
    if (shown.stream().noneMatch(entry -> entry.isLost(end) || entry.at.index() < first)) {
      latest(where(it -> it.isLost(end) && it.actors().anyMatch(actors::contains)), 2)
          .forEach(this::show);
    }
  }

  /** Returns the causal chain of the failed step. */
  Set<Entry> chain() {
    return chain;
  }

  /** Returns the chain and the related entries. */
  Set<Entry> shown() {
    return shown;
  }

  private List<Entry> withoutChain(List<Entry> named) {
    return Stream.of(named, where(entry -> entry.isLost(end)), all)
        .filter(entries -> !entries.isEmpty())
        .findFirst()
        .map(entries -> latest(entries, 3).reversed())
        .orElse(List.of());
  }

  /** Shows an entry with its cause and with what else that cause led to, if there is space. */
  private void show(Entry entry) {
    List<Entry> group = new ArrayList<>(List.of(entry));
    if (entry.cause != null && entry.kind != Kind.START) {
      group.add(entry.cause);
      group.addAll(where(it -> it.cause == entry.cause && it.at.step() == entry.at.step()));
    }
    for (Entry member : group.stream().distinct().limit(4).toList()) {
      if (shown.size() < MAX_LINES) {
        shown.add(member);
      }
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

  /** Rarest first. Numbers are often equal by chance, so they count only for the same actor. */
  private List<Entry> sharingRareValues(List<Entry> focus) {
    List<List<Entry>> groups = new ArrayList<>();
    for (Entry entry : focus) {
      String owner = entry.actors().findFirst().orElse("");
      for (String value : new TreeSet<>(entry.values())) {
        groups.add(
            where(
                other ->
                    other.values().contains(value)
                        && (!Description.isNumber(value)
                            || other.actors().anyMatch(owner::equals))));
      }
    }
    return groups.stream()
        .filter(group -> group.size() <= RARE)
        .sorted(Comparator.comparingInt(List::size))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** Returns an actor's latest restart, and its last actions before that unless one is shown. */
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
    int more = before.stream().anyMatch(shown::contains) ? 0 : 2;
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
