package com.example.market.v2;

/** Has a new constant. */
public enum Shipping {
  STANDARD,
  EXPRESS
}
