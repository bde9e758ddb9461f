package dev.troupe.scenarios.stage;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Polls all running nodes until their responses are as expected, before the clients start and after
 * they finish. The history gets the last responses before the start and all responses after the
 * finish, with one process per target, and the faults in between.
 */
public final class Rounds implements Clients {

  /** The interval between two rounds of few requests. */
  public static final Duration PAUSE = Duration.ofMillis(250);

  /**
   * One request of a round.
   *
   * @param about the call's argument in the history
   * @param answer extracts a valid response from the reply
   */
  public record Target(
      String node,
      NodeApi.Question question,
      ObjectNode about,
      Function<Reply, Optional<JsonNode>> answer) {}

  /** Returns targets that send the same request to all nodes. */
  public static List<Target> of(List<String> nodes, NodeApi.Question question) {
    return nodes.stream()
        .map(node -> new Target(node, question, object().put("node", node), Reply::found))
        .toList();
  }

  private static final int MAX_ATTEMPTS = 5;

  private final ClientContext context;
  private final List<Target> targets;
  private final int firstProcess;
  private final String function;
  private final Function<JsonNode, ObjectNode> view;
  private final SortedMap<Integer, JsonNode> said = new TreeMap<>();
  private Predicate<SortedMap<Integer, JsonNode>> wanted = responses -> true;
  private BiPredicate<String, Reply> needsRetry = (node, reply) -> false;
  private Duration pause = PAUSE;
  private boolean asking;
  private boolean finishing;
  private boolean givenUp;
  private boolean done;
  private int awaited;

  /**
   * Creates rounds that continue until every target has responded.
   *
   * @param function the call's name in the history
   * @param view extracts the part of a response that is recorded
   */
  public Rounds(
      ClientContext context,
      List<Target> targets,
      String function,
      Function<JsonNode, ObjectNode> view) {
    this.context = context;
    this.targets = List.copyOf(targets);
    this.firstProcess = context.processes(targets.size());
    this.function = function;
    this.view = view;
  }

  /** Continues until the responses, which are keyed by the target's index, also pass this test. */
  public Rounds until(Predicate<SortedMap<Integer, JsonNode>> test) {
    wanted = test;
    return this;
  }

  /** Repeats a request within its round, a few times, if a node's reply passes this test. */
  public Rounds retrying(BiPredicate<String, Reply> test) {
    needsRetry = test;
    return this;
  }

  /** Sets the interval between two rounds; default {@link #PAUSE}. */
  public Rounds every(Duration interval) {
    pause = interval;
    return this;
  }

  /** Returns whether the responses are as expected. The first call starts the polling. */
  @Override
  public boolean ready() {
    if (!asking) {
      asking = true;
      round();
    }
    return isWanted();
  }

  /** Starts the history with the last responses before any fault. */
  @Override
  public void begin() {
    said.forEach(
        (number, answer) -> {
          invoke(number);
          context.history().ok(firstProcess + number, view.apply(answer));
        });
    context.faults().begin();
  }

  /** Polls and records until the responses are as expected again. */
  @Override
  public void finish() {
    finishing = true;
    round();
  }

  @Override
  public boolean settled() {
    return done;
  }

  /** Makes the current or the next round after {@link #finish} the last one. */
  @Override
  public void giveUp() {
    givenUp = true;
  }

  /** Needs a response from every target, because crashed nodes are eventually restarted. */
  private boolean isWanted() {
    return said.size() == targets.size() && wanted.test(said);
  }

  private void round() {
    said.clear();
    var asked =
        IntStream.range(0, targets.size())
            .filter(number -> !context.faults().isDown(targets.get(number).node()))
            .toArray();
    awaited = asked.length;
    Arrays.stream(asked).forEach(this::ask);
    if (asked.length == 0) {
      ended();
    }
  }

  private void ask(int number) {
    if (finishing) {
      invoke(number);
    }
    send(number, 1);
  }

  private void send(int number, int attempt) {
    Target target = targets.get(number);
    context.ask(
        target.node(),
        target.question(),
        reply -> {
          if (attempt < MAX_ATTEMPTS && needsRetry.test(target.node(), reply)) {
            send(number, attempt + 1);
            return;
          }
          var answer = target.answer().apply(reply);
          answer.ifPresent(it -> said.put(number, it));
          if (finishing) {
            answer.ifPresentOrElse(
                it -> context.history().ok(firstProcess + number, view.apply(it)),
                () -> context.history().fail(firstProcess + number, reply.reason()));
          }
          if (--awaited == 0) {
            ended();
          }
        });
  }

  private void invoke(int number) {
    context.history().invoke(firstProcess + number, function, targets.get(number).about());
  }

  private void ended() {
    if (finishing && givenUp || isWanted()) {
      done = finishing;
    } else {
      context.world().after(pause, this::round);
    }
  }
}
