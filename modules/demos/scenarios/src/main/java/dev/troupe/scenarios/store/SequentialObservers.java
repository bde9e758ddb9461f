package dev.troupe.scenarios.store;

import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Rounds;

/** Runs one observer until it has settled, records that in the history, and then runs a second. */
final class SequentialObservers implements Clients {

  private final ClientContext context;
  private final Clients first;
  private final Rounds second;
  private boolean isSettled;

  SequentialObservers(ClientContext context, Clients first, Rounds second) {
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
      context.faults().note(context.processes(1), "settle", object());
      second.finish();
    }
    return isSettled && second.settled();
  }

  @Override
  public void giveUp() {
    first.giveUp();
    second.giveUp();
  }
}
