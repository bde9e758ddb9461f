package dev.troupe.harness.world;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/** Records when messages are sent and received. Not thread-safe. */
public final class TrafficLog {

  /** Further messages are only counted. This is some minutes of a busy cluster, or about 10 MB. */
  private static final int MAX_MESSAGES = 200_000;

  private final int maxMessages;
  private final List<Message> sent = new ArrayList<>();
  private long leftOut;

  public TrafficLog() {
    this(MAX_MESSAGES);
  }

  TrafficLog(int maxMessages) {
    this.maxMessages = maxMessages;
  }

  /**
   * Records a sent message. The parameters are those of {@link Message}.
   *
   * @return records the time of its arrival. If it is delivered twice, the first time counts
   */
  public LongConsumer sent(String from, String to, String kind, long micros) {
    int index = sent.size();
    if (index == maxMessages) {
      leftOut++;
      return arrival -> {};
    }
    sent.add(new Message(from, to, kind, micros, OptionalLong.empty()));
    return arrival -> {
      if (sent.get(index).receivedMicros().isEmpty()) {
        sent.set(index, new Message(from, to, kind, micros, OptionalLong.of(arrival)));
      }
    };
  }

  /** Returns the messages recorded so far. */
  public Traffic traffic() {
    return new Traffic(
        sent.stream().sorted(Comparator.comparingLong(Message::sentMicros)).toList(), leftOut);
  }
}
