package dev.troupe.scenarios.store;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.ClientContext;

/** Runs one observer until it has settled, records that in the history, and then runs a second. */
final class SequentialObservers implements Clients {

  private final ClientContext context;
  private final Clients first;
  private final Clients second;
  private boolean isSettled;
  private boolean givenUp;

  SequentialObservers(ClientContext context, Clients first, Clients second) {
    this.context = context;
    this.first = first;
    this.second = second;
  }

  @Override
  public boolean ready() {
    return first.ready();
  }

  @Override
  public void begin() {
    first.begin();
  }

  @Override
  public void finish() {
    first.finish();
  }

  @Override
  public boolean settled() {
    if (!isSettled && first.settled()) {
      isSettled = true;
      int process = context.processes(1);
      context.history().invoke(process, "settle", JsonNodeFactory.instance.objectNode());
      context.history().ok(process);
      second.finish();
      if (givenUp) {
        second.giveUp();
      }
    }
    return isSettled && second.settled();
  }

  @Override
  public void giveUp() {
    givenUp = true;
    (isSettled ? second : first).giveUp();
  }
}
