package dev.troupe.journal.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Numbers the distinct sets of tags, since most writes share theirs with others. */
final class TagSets {

  static final int NONE = 0;

  private final List<List<String>> sets = new ArrayList<>();
  private final Map<List<String>, Integer> numbers = new LinkedHashMap<>();

  TagSets() {
    number(List.of());
  }

  /**
   * @param tags in any order; each may be there twice
   */
  int number(List<String> tags) {
    if (tags.isEmpty() && !sets.isEmpty()) {
      return NONE;
    }
    var set = List.copyOf(new TreeSet<>(tags));
    return numbers.computeIfAbsent(
        set,
        unknown -> {
          sets.add(set);
          return sets.size() - 1;
        });
  }

  List<String> get(int number) {
    return sets.get(number);
  }

  void encode(ByteSink sink) {
    sink.putVarLong(sets.size() - 1L);
    for (List<String> set : sets.subList(1, sets.size())) {
      sink.putVarLong(set.size());
      set.forEach(sink::putText);
    }
  }

  static TagSets decode(ByteBuffer source) {
    var all = new TagSets();
    for (long left = ByteSink.varLong(source); left > 0; left--) {
      var tags = new ArrayList<String>();
      for (long more = ByteSink.varLong(source); more > 0; more--) {
        tags.add(ByteSink.text(source));
      }
      all.number(tags);
    }
    return all;
  }
}
