package dev.troupe.consensus.paxos;

import dev.troupe.core.Wire;
import java.util.List;
import org.apiguardian.api.API;

/** The stored snapshot of a node's acceptors. */
@API(status = API.Status.INTERNAL)
public record PaxosSnapshot(List<Entry> decrees) implements Wire {

  public record Entry(String decree, Acceptor acceptor) {}
}
