package dev.troupe.scenarios.stage;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One client, which sends one request at a time to one node. It is a process of the history, and
 * takes a new process number after an unknown outcome.
 */
public final class Caller {

  private final ClientContext context;
  private final int number;
  private String node;
  private List<String> others = List.of();
  private int process;
  private long sequence;
  private boolean busy;

  private Caller(ClientContext context, int number, String node) {
    this.context = context;
    this.number = number;
    this.node = node;
    this.process = context.processes(1);
  }

  /** Returns a caller for a single request. */
  public static Caller once(ClientContext context, String node) {
    return spread(context, 1, List.of(node)).getFirst();
  }

  /** Returns {@code count} callers, assigned to the nodes round-robin. */
  public static List<Caller> spread(ClientContext context, int count, List<String> nodes) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> new Caller(context, i, nodes.get(i % nodes.size())))
        .toList();
  }

  /** Runs {@code then} once none of the callers is busy, polling at the given interval. */
  public static void await(
      Collection<Caller> callers, Duration pause, ClientContext context, Runnable then) {
    if (callers.stream().anyMatch(Caller::isBusy)) {
      context.world().after(pause, () -> await(callers, pause, context, then));
    } else {
      then.run();
    }
  }

  public int number() {
    return number;
  }

  public String name() {
    return "client-" + number;
  }

  /** Returns the node that it calls. */
  public String node() {
    return node;
  }

  /** Sends further requests to this node. */
  public void moveTo(String other) {
    node = other;
  }

  /** Makes it switch to the next of these nodes after each unsuccessful request. */
  public void wander(List<String> nodes) {
    others = nodes;
  }

  boolean isBusy() {
    return busy;
  }

  /** Returns a unique label for a request. */
  public String label() {
    return name() + "/" + next();
  }

  /** Returns the next sequence number, from 1. */
  public long next() {
    return ++sequence;
  }

  /**
   * Sends a request and records the call. Without a valid response, the call is recorded as failed
   * if it certainly had no effect, and otherwise as unknown.
   *
   * @param function the call's name in the history
   * @param answer extracts a valid response from the reply
   * @param then reads the response, and must complete the call with {@link #ok}
   */
  public void ask(
      String function,
      ObjectNode argument,
      Question question,
      Function<Reply, Optional<JsonNode>> answer,
      Consumer<JsonNode> then) {
    busy = true;
    context.history().invoke(process, function, argument);
    context.ask(
        node,
        question,
        reply -> answer.apply(reply).ifPresentOrElse(then, () -> unanswered(question, reply)));
  }

  /** Sends a request whose valid response has the status 200. */
  public void ask(
      String function, ObjectNode argument, Question question, Consumer<JsonNode> then) {
    ask(function, argument, question, Reply::found, then);
  }

  /** Sends a request, and records it under its own name and without an argument. */
  public void ask(
      Question question, Function<Reply, Optional<JsonNode>> answer, Consumer<JsonNode> then) {
    ask(question.what(), object(), question, answer, then);
  }

  private void unanswered(Question question, Reply reply) {
    if (!others.isEmpty()) {
      node = others.get((others.indexOf(node) + 1) % others.size());
    }
    if (question.isRead() || reply.didNothing()) {
      busy = false;
      context.history().fail(process, reply.reason());
    } else {
      unknown(reply.reason());
    }
  }

  /** Completes the call with an unknown outcome. */
  public void unknown(String reason) {
    busy = false;
    context.history().unknown(process, reason);
    process = context.processes(1);
  }

  /** Stays busy for the given time, and then runs {@code then}. */
  public void rest(Duration time, Runnable then) {
    busy = true;
    context.world().after(time, then);
  }

  public void ok() {
    busy = false;
    context.history().ok(process);
  }

  /**
   * @param value the response, for the history
   */
  public void ok(ObjectNode value) {
    busy = false;
    context.history().ok(process, value);
  }
}
