package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import java.util.List;

/**
 * The result of a read.
 *
 * @param node the replica, for a final read; otherwise empty
 * @param values all siblings
 * @param items the items of all siblings, if they are carts
 */
record ReadResult(
    Call call, String node, String key, List<String> values, List<String> items, boolean byQuorum) {

  static ReadResult get(Call call) {
    return of(call, "", Written.isQuorum(Fields.argument(call)));
  }

  static ReadResult look(Call call) {
    return of(call, Fields.argument(call).text("node"), false);
  }

  private static ReadResult of(Call call, String node, boolean byQuorum) {
    var result = Values.result(call);
    return new ReadResult(
        call,
        node,
        Fields.argument(call).text("key"),
        StoreHistory.texts(result, "values"),
        result.value().has("items") ? StoreHistory.texts(result, "items") : List.of(),
        byQuorum);
  }

  @Override
  public String toString() {
    String who = node.isEmpty() ? "the read" : node + "'s answer";
    return "%s by operation %d, %s".formatted(who, call.endIndex(), values);
  }
}
