package dev.troupe.node.orders.service;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant.Perform;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** The protocol of a service: it takes part in sagas, and serves its ledger. */
public final class Service {

  /**
   * The maximum number of entries per reply, which must fit into one remote message (256 KiB by
   * default).
   */
  public static final int MAX_PAGE_SIZE = 50;

  private Service() {}

  /** Returns the discovery key for a service's ledger. */
  public static ProtocolKey<Command> key(String name) {
    return new ProtocolKey<>("service-" + name, Command.class);
  }

  /** A step of a saga. It is performed and compensated at most once, whatever the request keys. */
  public record Step(String saga, String step) {}

  /**
   * An entry of the ledger.
   *
   * @param number from 1
   * @param kind {@code reserved}, {@code released}, ...
   * @param undoes whether it compensates the action of its step
   * @param facts the data of the action
   */
  public record Entry(
      long number, String kind, boolean undoes, Step step, Facts facts, Instant at) {}

  /**
   * An initial and a current quantity.
   *
   * @param of an item of the stock
   */
  public record Level(String of, long initial, long left) {}

  public sealed interface Command extends Wire {}

  /** A request of an orchestrator. */
  public record Asked(Perform perform) implements Command {}

  /**
   * @param from the number of the first entry, from 1
   * @param limit the maximum number of entries, at most {@link #MAX_PAGE_SIZE}
   */
  public record Read(long from, int limit, ActorRef<Page> replyTo) implements Command {}

  /** The timer of an action in progress has fired. */
  record Due(Step step) implements Command {}

  /**
   * A page of the ledger.
   *
   * @param total the number of entries on all pages
   * @param underWay the number of actions in progress
   * @param levels the quantities, if the service tracks any
   */
  public record Page(long total, int underWay, List<Level> levels, List<Entry> entries)
      implements Wire {}

  // Persisted events

  public sealed interface Event extends Wire {}

  /** The request took effect. */
  public record Performed(RequestKey key, Entry entry) implements Event {}

  /** The request was refused for a business reason. */
  public record Declined(RequestKey key, Step step, String reason, Instant at) implements Event {}

  /** The step had already taken effect under another key. */
  public record Confirmed(RequestKey key, Step step, Facts results, Instant at) implements Event {}

  /** The step was compensated before it was performed, and never will be performed. */
  public record Voided(RequestKey key, Step step, Instant at) implements Event {}

  /** The action has started. It takes effect when it is due, unless it is compensated first. */
  public record TakenOn(
      RequestKey key, Step step, String kind, Facts facts, Instant at, Instant due)
      implements Event {}
}
