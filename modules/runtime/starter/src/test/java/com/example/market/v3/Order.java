package com.example.market.v3;

import com.example.market.Code;
import com.example.market.v1.Shipping;
import java.util.Optional;

/** No longer has the fax number. */
public record Order(long id, Shipping shipping, String text, Optional<String> coupon)
    implements Code.Identified {
  static Order of(long id, Shipping shipping, String text) {
    return new Order(id, shipping, text, Optional.empty());
  }
}
