package com.example.guides;

import com.example.shop.Cards;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A payment provider for tests. Like a real one, it performs each request once per key. */
public final class FakeCards implements Cards {

  private final Map<String, String> effectsByKey = new LinkedHashMap<>();

  @Override
  public synchronized String charge(String key, long cents) {
    effectsByKey.putIfAbsent(key, "charge " + cents);
    return "payment-" + (new ArrayList<>(effectsByKey.keySet()).indexOf(key) + 1);
  }

  @Override
  public synchronized void refund(String key, String payment) {
    effectsByKey.putIfAbsent(key, "refund " + payment);
  }

  /** Returns what happened to the cards, in order. */
  public synchronized List<String> effects() {
    return List.copyOf(effectsByKey.values());
  }
}
