package dev.troupe.harness.recording;

import dev.troupe.core.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a report draws the events of a trace. Each has what {@link #GENERAL} has; a job adds its own.
 *
 * @param signs for single moments, on the lane of their node
 * @param untold events that are too many to be told one by one
 * @param written the detail of {@code write-accepted} and {@code write-refused} that says what was
 *     to be written
 */
public record Marks(List<Sign> signs, List<String> untold, String written) {

  /** Told apart by shape, not by colour. */
  public enum Symbol {
    DIAMOND,
    SQUARE,
    UP,
    DOWN,
    LINE
  }

  /** How a symbol is filled. */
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
   * The sign of a moment.
   *
   * @param words for the legend
   * @param events that have it; {@code EVENT:LEVEL} has it only when it is {@code to} that level
   */
  public record Sign(String words, Symbol symbol, Colour colour, List<String> events) {

    public boolean isOf(TraceEvent event) {
      return events.contains(event.what())
          || events.contains(event.what() + ":" + event.text("to"));
    }
  }

  /** Of who leads, who lives, and what nodes think of each other. */
  public static final Marks GENERAL =
      new Marks(List.of(), List.of("write-accepted", "write-refused", "protocol-step"), "what")
          .sign("candidate", Symbol.DIAMOND, Colour.HOLLOW, "candidate")
          .sign("elected", Symbol.DIAMOND, Colour.SOLID, "leader-elected")
          .sign("stepped down", Symbol.DOWN, Colour.SOLID, "stepped-down")
          .sign("started", Symbol.UP, Colour.SOLID, "node-started", "restarted", "node-restarted")
          .sign("suspects a peer", Symbol.SQUARE, Colour.HOLLOW, "level-changed:SUSPECT")
          .sign("marks a peer as failed", Symbol.SQUARE, Colour.SOLID, "level-changed:FAILED");

  /** These and one more. */
  public Marks sign(String words, Symbol symbol, Colour colour, String... events) {
    var sign = new Sign(words, symbol, colour, List.of(events));
    return new Marks(with(signs, List.of(sign)), untold, written);
  }

  /** These, and a thin line below the lane for what comes too often to be told. */
  public Marks line(String words, String event) {
    return sign(words, Symbol.LINE, Colour.SOLID, event).untold(event);
  }

  /** Tells these neither. */
  public Marks untold(String... events) {
    return new Marks(signs, with(untold, List.of(events)), written);
  }

  /** Writes name what they write by this detail. */
  public Marks written(String detail) {
    return new Marks(signs, untold, detail);
  }

  private static <T> List<T> with(List<T> some, List<T> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }

  public Optional<Sign> of(TraceEvent event) {
    return signs.stream().filter(sign -> sign.isOf(event)).findFirst();
  }
}
