package com.example.market.v2;

import com.example.market.Code;
import java.util.Optional;

/** Has a new optional field. */
public record Order(
    long id, Shipping shipping, String text, Optional<String> fax, Optional<String> coupon)
    implements Code.Identified {
  static Order of(long id, Shipping shipping, String text) {
    return new Order(id, shipping, text, Optional.empty(), Optional.of("WELCOME"));
  }
}
