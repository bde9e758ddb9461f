package com.example.market.v1;

import com.example.market.Code;

public record Stock(int left) implements Code.Counted {
  @Override
  public int count() {
    return left;
  }
}
