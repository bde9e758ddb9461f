package dev.troupe.harness.world;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Records when messages are sent and received. Not thread-safe. */
public final class TrafficLog {

  /** Further messages are only counted. This is some minutes of a busy cluster, or about 10 MB. */
  public static final int MOST = 200_000;

  /** A message in flight. */
  public static final class Sent {
    private final String from;
    private final String to;
    private final String kind;
    private final long micros;
    private OptionalLong received = OptionalLong.empty();

    private Sent(String from, String to, String kind, long micros) {
      this.from = from;
      this.to = to;
      this.kind = kind;
      this.micros = micros;
    }

    /** Records the arrival. If the network delivers it twice, the first time counts. */
    public void received(long atMicros) {
      if (received.isEmpty()) {
        received = OptionalLong.of(atMicros);
      }
    }

    private Message message() {
      return new Message(from, to, kind, micros, received);
    }
  }

  private final int maxMessages;
  private final List<Sent> sent = new ArrayList<>();
  private long leftOut;

  public TrafficLog() {
    this(MOST);
  }

  TrafficLog(int maxMessages) {
    this.maxMessages = maxMessages;
  }

  /** Records a sent message. The parameters are those of {@link Message}. */
  public Sent sent(String from, String to, String kind, long micros) {
    var message = new Sent(from, to, kind, micros);
    if (sent.size() < maxMessages) {
      sent.add(message);
    } else {
      leftOut++;
    }
    return message;
  }

  /** Returns the messages recorded so far. */
  public Traffic traffic() {
    return new Traffic(
        sent.stream()
            .map(Sent::message)
            .sorted(Comparator.comparingLong(Message::sentMicros))
            .toList(),
        leftOut);
  }
}
