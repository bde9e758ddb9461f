package com.example;

import dev.troupe.checkers.CheckResult;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The {@link Tally}, with clients that retry each call until it succeeds. */
final class RetriedTally implements Workload<Tally.Node> {
  private final Tally tally = new Tally();

  @Override
  public String configResource() {
    return tally.configResource();
  }

  @Override
  public Tally.Node start(ActorContext<?> guardian) {
    return tally.start(guardian);
  }

  @Override
  public void define(Plan<Tally.Node> plan) {
    var add = plan.operation("add", Integer.class, Tally.Node::add);
    plan.clients(client -> client.callUntilSucceeded(add, client.turn()));
    plan.expect(
        "all-answered",
        run -> {
          var open = new TreeSet<Integer>();
          run.calls(add).forEach(it -> open.add(it.argument()));
          run.succeeded(add).forEach(it -> open.remove(it.argument()));
          run.check(open.isEmpty(), "%s have no answer", open);
          run.check(run.calls(add).size() > run.succeeded(add).size(), "no call was retried");
        });
    plan.expect(
        "summarized",
        run -> {
          run.check(CheckResult.holds("checker", "the checker's words"));
          run.summarize("100% in my words");
        });
    plan.expect("repeats-itself", run -> run.nodes().forEach(it -> run.check(false, "the same")));
  }
}
