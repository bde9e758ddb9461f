package dev.troupe.clusterjournal.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records the customers' requests and replies, and checks the journal against them. */
final class Customers {

  static final List<String> CARTS = List.of("0-cart", "1-cart", "2-cart", "3-cart", "4-cart");

  private final Map<String, List<Change>> asked = new TreeMap<>();
  private final Map<String, List<Content>> told = new TreeMap<>();

  Customers() {
    for (String cart : CARTS) {
      asked.put(cart, new ArrayList<>(List.of(new Change.CheckOut())));
      told.put(cart, new ArrayList<>());
    }
  }

  /** A new item, more of it, and an older one out: no change comes twice, so a lost one shows. */
  Change next(String cart) {
    int step = asked.get(cart).size() - 1;
    int item = step / 3;
    Change change =
        switch (step % 3) {
          case 0 -> new Change.Add("item-" + item, 1);
          case 1 -> new Change.Adjust("item-" + item, 2);
          default -> new Change.Remove("item-" + (item - 1));
        };
    asked.get(cart).add(change);
    return change;
  }

  void hear(String cart, Content content) {
    told.get(cart).add(content);
  }

  boolean haveCheckedOut() {
    return told.values().stream().allMatch(all -> all.stream().anyMatch(Content::checkedOut));
  }

  /**
   * Each event was requested and valid, and the cart passed through every state that it reported.
   */
  void assertAgree(String cart, List<Change> events) {
    var history = new ArrayList<>(List.of(Content.EMPTY));
    for (Change event : events) {
      assertThat(event).matches(history.getLast()::allows, "allowed in " + history.getLast());
      history.add(history.getLast().after(event));
    }
    assertThat(events).doesNotHaveDuplicates().isSubsetOf(asked.get(cart));
    assertThat(told.get(cart).stream().filter(content -> !history.contains(content)))
        .as("told of %s, and lost", cart)
        .isEmpty();
  }

  /** The views have counted each of these events once. */
  static void assertCounted(List<Change> events, List<Popularity.View> views) {
    var expected = new TreeMap<String, Integer>();
    for (Change event : events) {
      if (event instanceof Change.Add add) {
        expected.merge(add.item(), 1, Integer::sum);
      }
    }
    var counted = new TreeMap<String, Integer>();
    views.forEach(view -> view.carts().forEach((item, n) -> counted.merge(item, n, Integer::sum)));
    assertThat(counted).as("carts by item").isEqualTo(expected);
    assertThat(views.stream().mapToInt(Popularity.View::events).sum()).isEqualTo(events.size());
  }
}
