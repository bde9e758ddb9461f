package com.example.market;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import java.util.concurrent.CompletionStage;

/** A replicated state machine. */
final class Credits extends Part<Credits.Handle<?>> {
  record Handle<L extends Record>(Code<?, ?, L> code, RecordMachine<L> machine) {
    Handle(Code<?, ?, L> code, Consensus consensus) {
      this(code, code.startLedger(consensus));
    }

    CompletionStage<Code.Statement> read() {
      return machine.query(code.statement());
    }
  }

  private final Calls commands = new Calls(run, "submit");
  private final Calls queries = new Calls(run, "query");

  Credits(Run run) {
    super(run, "state machine");
  }

  @Override
  Handle<?> start(Instance node) {
    return new Handle<>(node.code(), Consensus.get(node.system()));
  }

  @Override
  void request(Instance node, Handle<?> handle, long id) {
    if (id % 5 == 0) {
      commands.trackRefusable(node, id, credit(handle, id, "USD"));
    } else {
      commands.track(node, id, credit(handle, id, "EUR"));
    }
    var before = commands.acknowledged();
    if (id % 3 == 0 && !run.isIn(Feature.RESTORE, Feature.LOST_QUORUM)) {
      queries
          .track(node, id, handle.read())
          .thenApply(read -> missing(before, read.credits()))
          .thenAccept(
              lacking ->
                  require(
                      Promise.READS_ARE_CURRENT,
                      lacking.isEmpty(),
                      "%s lacks %s",
                      node.name(),
                      lacking));
    }
  }

  private <L extends Record> CompletionStage<Integer> credit(
      Handle<L> handle, long id, String currency) {
    var command = handle.code.credit(id, currency, run.has(Feature.ORDERED_SET), run.padding());
    if (id % 4 != 0) {
      return handle.machine.submit(command);
    }
    // The audit finds the credit twice if the repetition is applied.
    return handle
        .machine
        .submit("c" + id, command)
        .thenCompose(fee -> handle.machine.submit("c" + id, command).exceptionally(e -> fee));
  }

  @Override
  void audit() {
    var first = ask(Handle::read);
    for (String node : nodes()) {
      var statement = ask(node, Handle::read);
      commands.compareWith(statement.credits());
      require(
          Promise.REPLICAS_AGREE,
          statement.equals(first),
          "n1 has %s, and %s has %s",
          first.wholeState(),
          node,
          statement.wholeState());
    }
  }
}
