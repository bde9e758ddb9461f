package dev.troupe.scenarios.stage;

import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.run.Clients;
import java.time.Duration;

/** Sends no requests, but records trace events in the history as calls of process 0. */
public final class Listener implements Clients {

  private final ClientContext context;
  private Duration last = Duration.ofSeconds(1);
  private boolean waits;
  private boolean listsNodes;
  private boolean done;

  /**
   * @param event the trace event, which is also the function's name in the history
   * @param details the event's details to record, besides its time and node
   */
  public Listener(ClientContext context, String event, String... details) {
    this.context = context;
    and(event, details);
  }

  /** Records another kind of event too. */
  public Listener and(String event, String... details) {
    context.faults().listen(seen -> see(seen, event, details));
    return this;
  }

  /** Sets how long to keep recording after the workload has stopped; default 1 s. */
  public Listener staying(Duration time) {
    last = time;
    return this;
  }

  /** Also keeps recording until every restarted node is ready. */
  public Listener untilAllAreUp() {
    waits = true;
    return this;
  }

  /** Also records each node's name at the start, as a call of {@code node}. */
  public Listener withNodes() {
    listsNodes = true;
    return this;
  }

  private void see(TraceEvent seen, String event, String... details) {
    if (seen.what().equals(event)) {
      var what = context.faults().about(seen);
      for (String detail : details) {
        if (seen.details().get(detail) instanceof Number) {
          what.put(detail, seen.number(detail));
        } else {
          what.put(detail, seen.text(detail));
        }
      }
      context.faults().note(0, event, what);
    }
  }

  @Override
  public void begin() {
    context.faults().begin();
    if (listsNodes) {
      for (String node : context.world().nodes()) {
        context.faults().note(0, "node", object().put("node", node));
      }
    }
  }

  @Override
  public void finish() {
    if (waits && context.world().nodes().stream().anyMatch(context.faults()::isDown)) {
      context.world().after(Rounds.PAUSE, this::finish);
    } else {
      context.world().after(last, () -> done = true);
    }
  }

  @Override
  public boolean settled() {
    return done;
  }

  @Override
  public void giveUp() {
    done = true;
  }
}
