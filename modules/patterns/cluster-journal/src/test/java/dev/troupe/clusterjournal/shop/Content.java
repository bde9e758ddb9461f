package dev.troupe.clusterjournal.shop;

import dev.troupe.core.Wire;
import java.util.Map;
import java.util.TreeMap;

/** The quantity of each item in a cart. */
record Content(Map<String, Integer> items, boolean checkedOut) implements Wire {

  static final Content EMPTY = new Content(Map.of(), false);

  boolean allows(Change change) {
    return !checkedOut
        && switch (change) {
          case Change.Add add -> !items.containsKey(add.item());
          case Change.Adjust adjust -> items.containsKey(adjust.item());
          case Change.Remove remove -> items.containsKey(remove.item());
          case Change.CheckOut() -> !items.isEmpty();
        };
  }

  Content after(Change change) {
    var next = new TreeMap<>(items);
    switch (change) {
      case Change.Add(String item, int pieces) -> next.put(item, pieces);
      case Change.Adjust(String item, int pieces) -> next.put(item, pieces);
      case Change.Remove(String item) -> next.remove(item);
      case Change.CheckOut() -> {}
    }
    return new Content(next, change instanceof Change.CheckOut);
  }
}
