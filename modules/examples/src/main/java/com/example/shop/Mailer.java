package com.example.shop;

/** The shop's effect on the outside world. */
@FunctionalInterface
public interface Mailer {

  /** Sends a mail. It may be sent again with the same id, which lets the receiver drop it. */
  void send(String id, String text);
}
