package com.example.shop;

import java.util.concurrent.CompletionStage;

/** The shop's effect on the outside world. */
@FunctionalInterface
interface Mailer {

  /** Sends a mail. It may be sent again with the same id, which lets the receiver drop it. */
  CompletionStage<?> send(String id, String text);
}
