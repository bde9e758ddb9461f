package com.example.market.v1;

public enum Shipping {
  STANDARD
}
