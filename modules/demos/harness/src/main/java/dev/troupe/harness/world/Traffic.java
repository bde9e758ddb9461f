package dev.troupe.harness.world;

import java.util.List;

/**
 * The messages between the nodes.
 *
 * @param messages in the order in which they were sent
 * @param leftOut the number of later messages that exceeded the limit
 */
public record Traffic(List<Message> messages, long leftOut) {

  public Traffic {
    messages = List.copyOf(messages);
  }

  /** Returns a recording without messages. */
  public static Traffic none() {
    return new Traffic(List.of(), 0);
  }
}
