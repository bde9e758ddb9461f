package dev.troupe.reports.live;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.reports.events.NotableEvents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Batches events for the open pages, several times per second. Thread-safe. */
final class Feed {

  /** The number of past events that a newly opened page receives. */
  private static final int REMEMBERED = 2_000;

  /** A page that is this many messages behind is disconnected; its browser reconnects. */
  private static final int BACKLOG = 100;

  /** The time that the dashboard shows. */
  private static final long WINDOW_MICROS = 60_000_000;

  private final ObjectNode about;
  private final TraceConverter converter;
  private final Deque<TraceEvent> remembered = new ArrayDeque<>();

  /** The latest event of each lasting condition, however old. */
  private final Map<String, TraceEvent> holding = new LinkedHashMap<>();

  private final List<BlockingQueue<String>> pages = new ArrayList<>();
  private final List<TraceEvent> newReadings = new ArrayList<>();
  private final Deque<TraceEvent> pastReadings = new ArrayDeque<>();
  private String said = "";
  private boolean idle;

  /**
   * @param about the first message for each page
   * @param notable selects the events to show
   */
  Feed(ObjectNode about, NotableEvents notable) {
    this.about = about;
    this.converter = new TraceConverter(notable);
  }

  synchronized void take(TraceEvent event) {
    converter.take(event);
  }

  /** Takes one of the dashboard's {@link Readings}. */
  synchronized void takeReading(TraceEvent reading) {
    newReadings.add(reading);
  }

  /** Sets whether the traffic is switched off. */
  synchronized void idle(boolean on) {
    idle = on;
  }

  /** Sets the status line, which stays until it is replaced. */
  synchronized void say(String line) {
    said = line;
  }

  private void remember(TraceEvent event) {
    String kind =
        switch (event.what()) {
          case "crashed",
              "restarted",
              "node-restarted",
              "node-exited",
              "node-started",
              "node-ready" ->
              "life";
          case "paused", "resumed" -> "pause";
          case "leader-elected", "stepped-down" -> "leader";
          case "link" -> "link " + event.text("to");
          case "disk", "clocks-drift" -> event.what();
          case "clock-jumped" -> "jump " + event.atMicros(); // clock jumps accumulate
          default -> "";
        };
    if (!kind.isEmpty()) {
      holding.put(event.node() + " " + kind, event);
    }
    remembered.addLast(event);
    if (remembered.size() > REMEMBERED) {
      remembered.removeFirst();
    }
  }

  /** Sends all pages the events since the last call. */
  synchronized void tell(long nowMicros) {
    List<TraceEvent> events = converter.since(nowMicros);
    events.forEach(this::remember);
    String message = message(nowMicros, events, newReadings).toString();
    pastReadings.addAll(newReadings);
    pastReadings.removeIf(reading -> reading.atMicros() < nowMicros - WINDOW_MICROS);
    newReadings.clear();
    pages.removeIf(page -> !page.offer(message));
  }

  /**
   * Subscribes a page, starting with the current state.
   *
   * @return a queue that receives nothing further if the page falls too far behind
   */
  synchronized BlockingQueue<String> open(long nowMicros) {
    var page = new ArrayBlockingQueue<String>(BACKLOG);
    var all = new ArrayList<>(holding.values());
    all.removeAll(remembered);
    all.addAll(remembered);
    all.sort(Comparator.comparingLong(TraceEvent::atMicros));
    page.add(message(nowMicros, all, pastReadings).set("about", about).toString());
    pages.add(page);
    return page;
  }

  synchronized boolean isSubscribed(BlockingQueue<String> page) {
    return pages.contains(page);
  }

  /** Returns whether all pages have consumed their messages. */
  synchronized boolean isDrained() {
    return pages.stream().allMatch(BlockingQueue::isEmpty);
  }

  synchronized void close(BlockingQueue<String> page) {
    pages.remove(page);
  }

  private ObjectNode message(
      long nowMicros, Collection<TraceEvent> events, Collection<TraceEvent> readings) {
    ObjectNode message = JSON.createObjectNode().put("now", nowMicros / 1000);
    message.put("said", said).put("idle", idle).set("events", TraceConverter.json(events, 0));
    var array = message.putArray("readings");
    readings.forEach(reading -> array.add(TraceConverter.withoutSentence(reading, 0)));
    return message;
  }
}
