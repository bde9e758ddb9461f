package dev.troupe.scenarios.stage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits at the end of a run until nothing is in progress and the state has been stable for a while,
 * and then reads and records the whole state. A failed read is recorded and retried.
 */
public abstract class FinalReader implements Clients {

  /** The reader's process number; clients count from 1. */
  private static final int PROCESS = 0;

  protected final ClientContext context;
  private final String function;
  private final Duration pause;
  private final Duration quiet;
  private String before = "";
  private Duration unchangedSince = Duration.ZERO;
  private boolean reading;
  private boolean givenUp;
  private boolean done;

  /**
   * @param function the read's name in the history
   * @param pause the interval between two polls
   * @param quiet how long the state must be stable
   */
  protected FinalReader(ClientContext context, String function, Duration pause, Duration quiet) {
    this.context = context;
    this.function = function;
    this.pause = pause;
    this.quiet = quiet;
  }

  /** Polls for signs of activity, and reports them with {@link #saw}. */
  protected abstract void look();

  /** Reads the whole state, and then calls {@link #complete} or {@link #failed}. */
  protected abstract void read();

  /**
   * @param all a summary of everything that can change
   * @param busy whether something is certainly in progress
   */
  protected final void saw(String all, boolean busy) {
    if (reading || done) {
      return;
    }
    if (busy || !all.equals(before)) {
      before = all;
      unchangedSince = context.world().now();
    } else if (context.world().now().minus(unchangedSince).compareTo(quiet) >= 0) {
      start();
      return;
    }
    again();
  }

  private void again() {
    context.world().after(pause, this::finish);
  }

  /** Handles the reply to a poll. Without a response, polls again. */
  protected final Consumer<Reply> seen(Consumer<JsonNode> then) {
    return reply -> reply.found().ifPresentOrElse(then, this::again);
  }

  /** Handles the reply to a read. Without a response, the read fails. */
  protected final Consumer<Reply> read(Consumer<JsonNode> then) {
    return reply -> reply.found().ifPresentOrElse(then, () -> failed(reply.reason()));
  }

  private void start() {
    reading = true;
    context.history().invoke(PROCESS, function, null);
    read();
  }

  protected final void complete(ObjectNode all) {
    context.history().ok(PROCESS, all);
    done = true;
  }

  protected final void failed(String reason) {
    context.history().fail(PROCESS, reason);
    reading = false;
    if (givenUp) {
      done = true;
    } else {
      again();
    }
  }

  @Override
  public void begin() {
    // There is nothing to be seen yet.
  }

  @Override
  public void finish() {
    if (!reading && !done) {
      look();
    }
  }

  @Override
  public boolean settled() {
    return done;
  }

  /** Stops waiting, and records the current state without retrying. */
  @Override
  public void giveUp() {
    givenUp = true;
    if (!reading && !done) {
      start();
    }
  }
}
