package dev.troupe.transactions.choreography;

import dev.troupe.text.Texts;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.SagaStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * Defines which participant reacts to which events, and with which action. Immutable.
 *
 * <pre>
 * Choreography.named("order", "placed")
 *     .when("placed").then("stock", "reserve", facts, "reserved", "sold-out")
 *     .when("reserved").then("payments", "charge", facts, "charged", "declined")
 *     .when("charged").then("shipping", "ship", facts, "shipped", "unreachable")
 *     .whenAny("declined", "unreachable").undo("reserve", "release", "released")
 *     .whenAny("unreachable").undo("charge", "refund", "refunded");
 * </pre>
 *
 * <p>An event can arrive before its cause, so a reaction waits for the events that it names and for
 * the saga's first event, in any order. Each reaction starts at most once per saga.
 *
 * <p>A saga keeps the {@linkplain #version(int) version} that it started with. Give every change of
 * the reactions a new version, and {@linkplain Ensemble#withVersions keep the old one} until its
 * sagas have finished.
 */
public final class Choreography {

  /**
   * @param all whether it waits for all events in {@code when}, or for any one
   * @param step the name of the action that is performed or compensated
   * @param what the action that the participant is asked to perform
   * @param done the event published on success
   * @param refused the event published on refusal; empty for a compensation, which is retried until
   *     it succeeds
   */
  record Reaction(
      boolean all,
      List<String> when,
      String participant,
      String step,
      String what,
      Function<Known, Facts> facts,
      String done,
      String refused) {

    boolean isCompensation() {
      return refused.isEmpty();
    }

    private boolean isDue(Set<String> events) {
      return all ? events.containsAll(when) : when.stream().anyMatch(events::contains);
    }

    boolean isOver(Set<String> events) {
      return events.contains(done) || events.contains(refused);
    }

    /** Everything but the function. Part of a stored checksum, so the format must not change. */
    private String structure() {
      String trigger = String.join("\0", new TreeSet<>(when));
      return String.join("\0", "" + all, participant, step, what, done, refused, trigger);
    }
  }

  /** The trigger of a reaction. */
  public final class When {
    private final boolean all;
    private final List<String> events;

    private When(boolean all, String... events) {
      this.all = all;
      this.events = List.of(events);
      if (events.length == 0) {
        throw new IllegalArgumentException("a reaction needs a trigger: name at least one event");
      }
      for (String event : events) {
        if (!Choreography.this.events.contains(event)) {
          throw new IllegalArgumentException(
              "unknown event '%s': first add the reaction that publishes it; known events are %s"
                  .formatted(event, Choreography.this.events));
        }
      }
    }

    /**
     * Adds a reaction in which a participant performs an action.
     *
     * @param what the action, unique within the choreography
     * @param facts builds the request from the events so far. If it throws or returns null, the
     *     action counts as refused
     * @param done the event published when the action succeeds
     * @param refused the event published when the participant refuses it
     * @throws IllegalArgumentException if the action or one of the events already exists
     */
    public Choreography then(
        String participant,
        String what,
        Function<Known, Facts> facts,
        String done,
        String refused) {
      return with(new Reaction(all, events, participant, what, what, facts, done, refused));
    }

    /**
     * Adds a reaction that compensates an action, whether or not that was performed. It is retried
     * until it succeeds.
     *
     * @param action the action to compensate; its function also builds this request
     * @param what the compensating action
     * @param done the event published when it succeeds
     * @throws IllegalArgumentException if {@code action} does not exist, or {@code what} or {@code
     *     done} already does
     */
    public Choreography undo(String action, String what, String done) {
      Reaction undone = reaction(action);
      return with(
          new Reaction(all, events, undone.participant(), action, what, undone.facts(), done, ""));
    }
  }

  private final String name;
  private final int version;
  private final String first;
  private final List<Reaction> reactions;
  private final Set<String> events = new TreeSet<>();
  private final int checksum;

  private Choreography(String name, int version, String first, List<Reaction> reactions) {
    this.name = Texts.whole("the name of a choreography", name);
    this.version = version;
    this.first = first;
    this.reactions = reactions;
    add(first);
    for (Reaction reaction : reactions) {
      add(reaction.done());
      if (!reaction.isCompensation()) {
        add(reaction.refused());
      }
    }
    var crc = new CRC32();
    String structure =
        reactions.stream().map(Reaction::structure).sorted().collect(Collectors.joining("\n"));
    crc.update(Texts.whole("a name in " + name, structure).getBytes(StandardCharsets.UTF_8));
    this.checksum = (int) crc.getValue();
  }

  private void add(String event) {
    if (event.isBlank() || !events.add(Texts.whole("the name of an event", event))) {
      throw new IllegalArgumentException(
          "the event name '%s' is blank or already used: choose another".formatted(event));
    }
  }

  /**
   * Creates version 1 of a choreography, without reactions.
   *
   * @param name the definition that clients name when they start a saga
   * @param first the event with which every saga starts
   */
  public static Choreography named(String name, String first) {
    return new Choreography(name, 1, first, List.of());
  }

  /**
   * Returns this choreography with another version number.
   *
   * @throws IllegalArgumentException if the number is less than 1
   */
  public Choreography version(int number) {
    if (number < 1) {
      throw new IllegalArgumentException(
          "choreography %s: version = %d: use 1 or more".formatted(name, number));
    }
    return new Choreography(name, number, first, reactions);
  }

  /** Starts a reaction that waits for all of these events. */
  public When when(String... events) {
    return new When(true, events);
  }

  /** Starts a reaction that waits for any one of these events. */
  public When whenAny(String... events) {
    return new When(false, events);
  }

  private Choreography with(Reaction reaction) {
    if (reactions.stream().anyMatch(it -> it.what().equals(reaction.what()))) {
      throw new IllegalArgumentException(
          "the action '%s' already has a reaction: use whenAny to give it several triggers"
              .formatted(reaction.what()));
    }
    var more = new ArrayList<>(reactions);
    more.add(reaction);
    return new Choreography(name, version, first, List.copyOf(more));
  }

  String name() {
    return name;
  }

  int version() {
    return version;
  }

  /** Detects reactions that were changed without a new version. */
  int checksum() {
    return checksum;
  }

  String first() {
    return first;
  }

  List<Reaction> reactions() {
    return reactions;
  }

  private Reaction reaction(String what) {
    return reactions.stream()
        .filter(it -> it.what().equals(what))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown action '%s' in %s: add it before its compensation"
                        .formatted(what, name)));
  }

  List<String> participants() {
    return reactions.stream().map(Reaction::participant).distinct().toList();
  }

  /** Returns the reactions that these events have triggered. */
  List<Reaction> due(Set<String> events) {
    return events.contains(first)
        ? reactions.stream().filter(it -> it.isDue(events)).toList()
        : List.of();
  }

  /**
   * Returns the status of a saga after these events. While any event is missing, the reaction that
   * published it, or one of its causes, is due but not over. So a saga never appears finished
   * early, in whatever order its events arrive.
   */
  SagaStatus status(Set<String> events) {
    boolean turned = reactions.stream().anyMatch(it -> events.contains(it.refused()));
    if (!events.contains(first) || !due(events).stream().allMatch(it -> it.isOver(events))) {
      return turned ? SagaStatus.COMPENSATING : SagaStatus.RUNNING;
    }
    return turned ? SagaStatus.COMPENSATED : SagaStatus.COMPLETED;
  }
}
