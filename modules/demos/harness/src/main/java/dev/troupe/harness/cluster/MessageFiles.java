package dev.troupe.harness.cluster;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.TrafficLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Merges the nodes' message logs, pairing each send with its receipt by the sender's id and
 * sequence number.
 */
final class MessageFiles implements AutoCloseable {

  private record Stamp(String from, long number) {}

  private final List<Member> members;
  private final Map<String, String> ids = new LinkedHashMap<>();
  private final TrafficLog log = new TrafficLog();
  private final Map<Stamp, LongConsumer> inFlight = new LinkedHashMap<>();
  private final List<TraceEvent> receipts = new ArrayList<>();

  MessageFiles(List<Member> members) {
    this.members = List.copyOf(members);
    for (Member member : members) {
      ids.put(member.address.getHostAddress() + ":" + NodeFolder.ARTERY_PORT, member.id());
    }
  }

  /** Returns the messages logged so far. Unreadable lines are ignored. */
  synchronized Traffic traffic() {
    for (Member member : members) {
      member.messages.poll(
          event -> {
            switch (event.what()) {
              case "message-sent" -> sent(event);
              case "message-received" -> receipts.add(event);
              default -> {
                // The file has no other events.
              }
            }
          });
    }
    receipts.removeIf(this::received); // The rest were sent after their sender's file was read.
    return log.traffic();
  }

  private void sent(TraceEvent event) {
    String to = event.text("to");
    inFlight.put(
        new Stamp(event.node(), event.number("number")),
        log.sent(event.node(), ids.getOrDefault(to, to), event.text("kind"), event.atMicros()));
  }

  /** Returns whether the matching send has been read. */
  private boolean received(TraceEvent event) {
    var sent = inFlight.remove(new Stamp(event.text("from"), event.number("number")));
    if (sent != null) {
      sent.accept(event.atMicros());
    }
    return sent != null;
  }

  @Override
  public void close() {
    members.forEach(member -> member.messages.close());
  }
}
