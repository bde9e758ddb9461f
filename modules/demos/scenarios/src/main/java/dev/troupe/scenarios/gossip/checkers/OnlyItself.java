package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that gossip about a member is authentic: the update is one that the member published, the
 * release is its initial one, and it is never shown as leaving. Also, the same incarnation and
 * version always have the same content. Failure verdicts come from other members, and are checked
 * by {@link NobodyFailedNeedlessly}.
 *
 * <p>Unknown if no change was seen.
 */
public final class OnlyItself extends NamedChecker {
  private record Word(String member, long incarnation, long version) implements Comparable<Word> {
    @Override
    public int compareTo(Word other) {
      return toString().compareTo(other.toString());
    }
  }

  public OnlyItself() {
    super("only-itself");
  }

  @Override
  public CheckResult check(History history) {
    var seen = MembershipHistory.of(history);
    List<Change> own = seen.changes().stream().filter(it -> !it.sight().isDown()).toList();
    if (own.isEmpty()) {
      return unknown("nothing to check: no change was seen");
    }
    Map<Word, Change> words = new TreeMap<>();
    List<String> evidence = new ArrayList<>();
    for (Change change : own) {
      MemberView sight = change.sight();
      String release = seen.releases().getOrDefault(sight.member(), sight.release());
      if (sight.isLeave()) {
        evidence.add(change + ", which was not told to leave");
      } else if (!sight.release().equals(release)) {
        evidence.add("%s, whose release is %s".formatted(change, release));
      } else if (!seen.wasTold(sight.member(), sight.rumour())) {
        evidence.add("%s, which never published update %d".formatted(change, sight.rumour()));
      } else {
        var word = new Word(sight.member(), sight.incarnation(), sight.version());
        Change first = words.putIfAbsent(word, change);
        if (first != null && !first.sight().equals(sight)) {
          evidence.add("%s, but %s".formatted(change, first));
        }
      }
    }
    return evidence.isEmpty()
        ? holds("%d changes, each made by the member itself".formatted(own.size()))
        : broken("%d of %d changes were forged".formatted(evidence.size(), own.size()), evidence);
  }
}
