package com.example.shop;

import java.io.IOException;

/** A payment provider, which performs each request once per key. */
public interface Cards {
  /** Returns the id of the payment. */
  String charge(String key, long cents) throws IOException, InterruptedException;

  void refund(String key, String payment) throws IOException, InterruptedException;
}
