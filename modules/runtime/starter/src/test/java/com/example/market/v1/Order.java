package com.example.market.v1;

import com.example.market.Code;
import java.util.Optional;

public record Order(long id, Shipping shipping, String text, Optional<String> fax)
    implements Code.Identified {
  static Order of(long id, Shipping shipping, String text) {
    return new Order(id, shipping, text, Optional.empty());
  }
}
