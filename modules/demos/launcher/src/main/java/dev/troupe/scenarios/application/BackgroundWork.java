package dev.troupe.scenarios.application;

import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Waits until all nodes serve, and their jobs, sagas, outboxes and views have nothing left to do.
 * That includes work which a dead node had claimed, and which another node will repeat.
 */
final class BackgroundWork {
  static final String PATH = "/workload/work";

  /**
   * The state of one node.
   *
   * @param busy describes work that is due or running; empty if there is none
   * @param soon the milliseconds until the last of the work that is due soon; 0 if there is none
   */
  record Survey(String busy, long soon) {}

  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Work that is due within this time may be a retry. Later work may be next week's reminder. */
  private static final Duration SOON = Duration.ofSeconds(10);

  /** With a frequent schedule, something is always due soon. */
  private static final int MAX_WAITS_FOR_RETRIES = 3;

  private final ClientContext context;
  private Optional<String> unfinished = Optional.empty();
  private int waitsForRetries;

  BackgroundWork(ClientContext context) {
    this.context = context;
  }

  /** Runs on a node. */
  static CompletionStage<Survey> survey(ActorSystem<?> system) {
    return DueWork.survey(system).thenApply(BackgroundWork::sum);
  }

  private static Survey sum(List<Outlook> all) {
    return new Survey(
        all.stream().flatMap(it -> it.busy().stream()).findFirst().orElse(""),
        all.stream()
            .flatMap(it -> it.untilNext().stream())
            .filter(it -> it.compareTo(SOON) <= 0)
            .mapToLong(Duration::toMillis)
            .max()
            .orElse(0));
  }

  /** Describes what {@link #await} is waiting for, while it does. */
  Optional<String> unfinished() {
    return unfinished;
  }

  void await(Runnable then) {
    poll(false, then);
  }

  /** Work passes between nodes, as when a step enqueues a job, so one idle round is too few. */
  private void poll(boolean wasIdle, Runnable then) {
    List<String> nodes = context.world().nodes();
    var replies = new ArrayList<Survey>();
    for (String node : nodes) {
      context.ask(
          node,
          NodeApi.Question.get("work", PATH).within(TIMEOUT),
          reply -> {
            replies.add(read(node, reply));
            if (replies.size() == nodes.size()) {
              decide(replies, wasIdle, then);
            }
          });
    }
  }

  private static Survey read(String node, NodeApi.Reply reply) {
    return reply
        .found()
        .map(it -> new Survey(it.path("busy").asText(), it.path("soon").asLong()))
        .orElseGet(() -> new Survey("%s (%s)".formatted(node, reply.reason()), 0));
  }

  private void decide(List<Survey> replies, boolean wasIdle, Runnable then) {
    unfinished = replies.stream().map(Survey::busy).filter(it -> !it.isEmpty()).findFirst();
    long soon = replies.stream().mapToLong(Survey::soon).max().orElse(0);
    if (unfinished.isPresent()) {
      context.world().after(POLL, () -> poll(false, then));
    } else if (soon > 0 && waitsForRetries < MAX_WAITS_FOR_RETRIES) {
      waitsForRetries++;
      unfinished = Optional.of("work that is due in %d ms".formatted(soon));
      context.world().after(POLL.plusMillis(soon), () -> poll(false, then));
    } else if (wasIdle) {
      then.run();
    } else {
      poll(true, then);
    }
  }
}
