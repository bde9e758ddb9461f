package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.consensus.paxos.Paxos;
import dev.troupe.consensus.paxos.PaxosKeeper;
import dev.troupe.consensus.paxos.PaxosSettings;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The rows with Raft groups of their own, and Paxos. */
final class ConsensusRows {

  record Book(String id) implements RecordMachine.Command<Ids, Integer> {
    @Override
    public RecordMachine.Result<Ids, Integer> applyTo(Ids booked) {
      return new RecordMachine.Result<>(booked.plus(id), booked.all().size());
    }
  }

  record Booked() implements RecordMachine.Query<Ids, Ids> {
    @Override
    public Ids answer(Ids booked) {
      return booked;
    }
  }

  private ConsensusRows() {}

  static List<Row> all() {
    return List.of(
        Row.of(
            "machine",
            ConsensusRows::machine,
            "Replicated Log",
            "Leader and Followers",
            "Request Batch and Pipeline"),
        Row.of("leader", ConsensusRows::leader, "Leader Election"),
        Row.of("paxos", ConsensusRows::paxos, "Paxos").onlyOn("troupe.paxos.quorum.voters"));
  }

  private static Row.Service machine(Host host) {
    var flight =
        Consensus.get(host.system()).stateMachine("flight", Ids.NONE, Book.class, Booked.class);
    return new Row.Service(
        id -> flight.submit(id, new Book(id)),
        ids -> flight.query(new Booked()).thenApply(Ids::all));
  }

  private static Row.Service leader(Host host) {
    Consensus.get(host.system()).runOnLeader("mailing", lease -> host.poller("leader"));
    return host.polled("leader");
  }

  private static Row.Service paxos(Host host) {
    var settings = PaxosSettings.from(host.system().settings().config());
    var paxos = host.guardian().spawn(PaxosKeeper.create(host.node(), settings), "paxos");
    host.guardian().watch(paxos);
    Function<String, Function<String, CompletionStage<String>>> claim =
        passenger ->
            seat ->
                host.<Paxos.Command, Paxos.Answer>ask(
                        paxos, to -> new Paxos.Propose(seat, passenger, to))
                    .thenCompose(
                        it ->
                            it instanceof Paxos.Chosen chosen
                                ? completedStage(chosen.value())
                                : failedStage(new TimeoutException(it.toString())));
    // A rival's claim shows the winner, and must not displace it.
    return new Row.Service(
        id -> claim.apply(id).apply(id), ids -> Rows.each(ids, claim.apply("a rival")));
  }
}
