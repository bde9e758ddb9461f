package dev.troupe.harness.recording;

import dev.troupe.core.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a report draws trace events. Each workload extends {@link #GENERAL}.
 *
 * @param signs the symbols for events, drawn on their node's lane
 * @param unlisted events that are too frequent to list
 * @param written the field of {@code write-accepted} and {@code write-refused} that describes the
 *     write
 */
public record Marks(List<Sign> signs, List<String> unlisted, String written) {

  /** Symbols differ in shape, so they do not rely on colour. */
  public enum Symbol {
    DIAMOND,
    SQUARE,
    UP,
    DOWN,
    CIRCLE,
    LINE
  }

  /** The fill of a symbol. */
  public enum Colour {
    SOLID("sign solid"),
    HOLLOW("sign hollow"),
    ALARM("stale");

    public final String style;

    Colour(String style) {
      this.style = style;
    }
  }

  /**
   * The symbol for some events.
   *
   * @param words its text in the legend
   * @param events their names; {@code EVENT:LEVEL} matches only if the field {@code to} is that
   *     level
   */
  public record Sign(String words, Symbol symbol, Colour colour, List<String> events) {

    public boolean isOf(TraceEvent event) {
      return events.contains(event.what())
          || events.contains(event.what() + ":" + event.text("to"));
    }
  }

  /** The symbols for leadership, node lifecycle, membership, hints and sagas. */
  public static final Marks GENERAL =
      new Marks(List.of(), List.of("write-accepted", "write-refused", "protocol-step"), "what")
          .unlisted("dot-given", "partition-copied", "heartbeat-received")
          .unlisted("gossip-traffic", "gossip-stored")
          .sign("candidate", Symbol.DIAMOND, Colour.HOLLOW, "candidate")
          .sign("elected", Symbol.DIAMOND, Colour.SOLID, "leader-elected")
          .sign("stepped down", Symbol.DOWN, Colour.SOLID, "stepped-down")
          .sign("started", Symbol.UP, Colour.SOLID, "node-started", "restarted", "node-restarted")
          .sign("suspects a peer", Symbol.SQUARE, Colour.HOLLOW, "level-changed:SUSPECT")
          .sign("marks a peer as failed", Symbol.SQUARE, Colour.SOLID, "level-changed:FAILED")
          .sign("gossips a failure", Symbol.SQUARE, Colour.ALARM, "member-failed")
          .sign("stores hints", Symbol.CIRCLE, Colour.HOLLOW, "hints-stored")
          .sign("recovers sagas", Symbol.DIAMOND, Colour.ALARM, "sagas-recovered")
          .sign("sees a peer rejoin", Symbol.UP, Colour.HOLLOW, "member-rejoined")
          .sign("replays hints", Symbol.CIRCLE, Colour.SOLID, "hints-replayed");

  /** Returns a copy with one more symbol. */
  public Marks sign(String words, Symbol symbol, Colour colour, String... events) {
    var sign = new Sign(words, symbol, colour, List.of(events));
    return new Marks(with(signs, List.of(sign)), unlisted, written);
  }

  /** Returns a copy that draws a frequent event as a thin line below the lane. */
  public Marks line(String words, String event) {
    return sign(words, Symbol.LINE, Colour.SOLID, event).unlisted(event);
  }

  /** Returns a copy that does not list these events. */
  public Marks unlisted(String... events) {
    return new Marks(signs, with(unlisted, List.of(events)), written);
  }

  /** Returns a copy in which this field describes a write. */
  public Marks written(String detail) {
    return new Marks(signs, unlisted, detail);
  }

  private static <T> List<T> with(List<T> some, List<T> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }

  public Optional<Sign> of(TraceEvent event) {
    return signs.stream().filter(sign -> sign.isOf(event)).findFirst();
  }
}
