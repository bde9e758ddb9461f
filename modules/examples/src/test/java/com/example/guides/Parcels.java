package com.example.guides;

import com.example.shop.Order;
import java.io.IOException;

/** A carrier, which performs each request once per key. */
@FunctionalInterface
public interface Parcels {
  void ship(String key, Order order) throws IOException;
}
