package com.example.market;

import dev.troupe.core.extension.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The money that the {@link Provider} has taken and not refunded. It deduplicates nothing. */
final class ProviderLedger {
  private record Payment(long order, String purpose, String reference) {}

  private final Map<String, Payment> payments = new TreeMap<>();
  private final Set<String> blocked = new TreeSet<>();
  private int lastId;

  /** Returns the new payment's id. */
  String pay(long order, String purpose, String reference) {
    if (blocked.contains(reference)) {
      throw new RejectedException("the reference is blocked");
    }
    String id = "payment-" + ++lastId;
    payments.put(id, new Payment(order, purpose, reference));
    return id;
  }

  String refund(String id) {
    return payments.remove(id) == null ? "not found" : "refunded";
  }

  /** Finds only a payment that exists. Unless it is blocked, a later one succeeds. */
  String refundByReference(String reference, boolean blocks) {
    if (blocks) {
      blocked.add(reference);
    }
    return payments.values().removeIf(it -> it.reference().equals(reference))
        ? "refunded"
        : "not found";
  }

  /** Returns the id of an order's payment. */
  Optional<String> find(long order, String purpose) {
    return payments.entrySet().stream()
        .filter(it -> it.getValue().order() == order && it.getValue().purpose().equals(purpose))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the purposes of an order's payments, sorted. */
  List<String> paidFor(long order) {
    return payments.values().stream()
        .filter(it -> it.order() == order)
        .map(Payment::purpose)
        .sorted()
        .toList();
  }
}
