package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.scenarios.sagas.checkers.Effect.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one successful read of the shop.
 *
 * @param call the read
 * @param orders each order's state
 * @param shelves each item's stock
 * @param inOrder the effects, in the order of the service that applied them
 * @param effects the same effects, by order
 */
record ShopRead(
    Call call,
    Map<String, State> orders,
    List<Shelf> shelves,
    List<Effect> inOrder,
    Map<String, List<Effect>> effects) {

  /**
   * @param initial pieces before the first order
   * @param left pieces that nobody has reserved
   */
  record Shelf(String item, long initial, long left) {
    static Shelf of(Fields fields) {
      return new Shelf(fields.text("item"), fields.number("initial"), fields.number("left"));
    }
  }

  static ShopRead of(Call call) {
    Fields fields = Fields.result(call);
    Map<String, State> orders = new LinkedHashMap<>();
    fields.list("orders").forEach(order -> orders.put(order.text("order"), State.of(order)));
    List<Effect> inOrder = fields.list("effects").stream().map(Effect::of).toList();
    List<Shelf> shelves = fields.list("shelves").stream().map(Shelf::of).toList();
    return new ShopRead(call, orders, shelves, inOrder, Values.grouped(inOrder, Effect::order));
  }

  long endIndex() {
    return call.endIndex();
  }

  /** Returns the order's effects of this kind. */
  List<Effect> done(String order, Kind kind) {
    return effects.getOrDefault(order, List.of()).stream().filter(e -> e.kind() == kind).toList();
  }

  /** Returns whether the order has more such effects than compensations of them. */
  boolean stands(String order, Kind kind, Kind takenBack) {
    return done(order, kind).size() > done(order, takenBack).size();
  }

  boolean paid(String order) {
    return stands(order, Kind.CHARGED, Kind.REFUNDED);
  }

  boolean shipped(String order) {
    return !done(order, Kind.SHIPPED).isEmpty();
  }

  boolean reserved(String order) {
    return stands(order, Kind.RESERVED, Kind.RELEASED);
  }

  /** Describes the order's state. */
  String standing(String order) {
    State state = orders.get(order);
    return state == null ? "not known" : state.label();
  }
}
