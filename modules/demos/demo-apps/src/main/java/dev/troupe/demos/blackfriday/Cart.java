package dev.troupe.demos.blackfriday;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The items that a customer has chosen, one of each. */
public record Cart(SortedSet<String> items) {

  /** The price of each item, in cents. */
  public static final Map<String, Long> PRICES =
      Collections.unmodifiableSortedMap(
          new TreeMap<>(Map.of("anvil", 4_900L, "lamp", 2_500L, "rope", 1_200L, "tent", 9_900L)));

  /** Merges the carts that concurrent writes have left, so that no item is lost. */
  static Cart merge(List<Cart> siblings) {
    var all = new TreeSet<String>();
    siblings.forEach(cart -> all.addAll(cart.items));
    return new Cart(all);
  }

  Cart with(String item) {
    var more = new TreeSet<>(items);
    more.add(item);
    return new Cart(more);
  }

  long cents() {
    return items.stream().map(PRICES::get).mapToLong(Long::longValue).sum();
  }
}
