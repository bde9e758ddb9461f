package dev.troupe.core.calendar;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.calendar.Agreement.Reading;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Reads the clocks of the other voters in rounds, and tells every node that asks the time here. */
final class ClockReader {

  static final ProtocolKey<Message> KEY = new ProtocolKey<>("calendar", Message.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration STARTUP_INTERVAL = Duration.ofMillis(200);
  private static final Duration UNAGREED_INTERVAL = Duration.ofSeconds(5);

  /** A later reply is ignored, so a reading is wrong by at most half of this. */
  private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(1);

  sealed interface Message {}

  /**
   * @param round when it was sent, on the sender's monotonic clock
   */
  record GetTime(long round, ActorRef<Message> replyTo) implements Message, Wire {}

  /** The times are in epoch milliseconds. */
  record Time(long round, NodeId from, long wall, Optional<Long> calendar)
      implements Message, Wire {}

  enum Signal implements Message {
    BEGIN,
    BEGIN_IF_IDLE,
    END
  }

  private final ClusterCalendar calendar;
  private final ActorRef<Message> self;
  private final TimerScheduler<Message> timers;
  private final Peers<Message> peers;
  private final Map<NodeId, Reading> readings = new TreeMap<>();
  private long round;
  private int awaited;

  static Behavior<Message> create(ClusterCalendar calendar) {
    return Actors.withTimers(
        (context, timers) -> {
          var reader = new ClockReader(calendar, context.getSelf(), timers);
          reader.begin();
          return Behaviors.receiveMessage(reader::receive);
        });
  }

  private ClockReader(
      ClusterCalendar calendar, ActorRef<Message> self, TimerScheduler<Message> timers) {
    this.calendar = calendar;
    this.self = self;
    this.timers = timers;
    this.peers = calendar.node.discovery().peers(KEY);
    calendar.node.discovery().announce(KEY, self);
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case GetTime request -> reply(request);
      case Time time -> add(time);
      case Signal.BEGIN -> begin();
      case Signal.BEGIN_IF_IDLE -> {
        if (awaited == 0) {
          begin();
        }
      }
      case Signal.END -> end();
    }
    return Behaviors.same();
  }

  private void reply(GetTime request) {
    var agreed =
        Optional.of(calendar.withoutSkips().toEpochMilli()).filter(any -> calendar.isAgreed());
    long wall = calendar.node.wall().now().toEpochMilli();
    request.replyTo().tell(new Time(request.round(), calendar.node.id(), wall, agreed));
  }

  private List<ActorRef<Message>> find(List<NodeId> nodes) {
    return nodes.stream().flatMap(it -> peers.find(it).stream()).toList();
  }

  private void begin() {
    var voters = find(calendar.others);
    var found = voters.isEmpty() ? find(calendar.standIns) : voters;
    readings.clear();
    round = calendar.millis();
    awaited = found.size();
    found.forEach(it -> it.tell(new GetTime(round, self)));
    if (found.isEmpty()) {
      end();
    } else {
      timers.startSingleTimer(this, Signal.END, ROUND_TIMEOUT);
    }
  }

  private void add(Time time) {
    long elapsed = calendar.millis() - round;
    if (awaited > 0 && time.round() == round && elapsed <= ROUND_TIMEOUT.toMillis()) {
      long readAt = round + elapsed / 2;
      readings.put(
          time.from(), new Reading(time.wall() - readAt, time.calendar().map(it -> it - readAt)));
      if (readings.size() == awaited) {
        end();
      }
    }
  }

  private void end() {
    long own = calendar.wallOrigin();
    Agreement next = calendar.update(own, List.copyOf(readings.values()));
    if (!next.isAgreed() && !readings.isEmpty()) {
      calendar.node.trace().emit("calendar-undecided", "nodes", readings.keySet().toString());
    } else if (Math.abs(own - next.origin()) > Agreement.TOLERANCE_MILLIS) {
      calendar.node.trace().emit("wall-clock-differs", "seconds", (own - next.origin()) / 1_000);
    }
    awaited = 0;
    boolean isStarting = calendar.age().compareTo(ClusterCalendar.REPLY_TIMEOUT) < 0;
    timers.startSingleTimer(
        this,
        Signal.BEGIN,
        next.isAgreed() ? INTERVAL : isStarting ? STARTUP_INTERVAL : UNAGREED_INTERVAL);
  }
}
