package dev.troupe.benchmarks.peers;

import dev.troupe.benchmarks.log.Contestant;
import java.util.List;

/** The Raft libraries that Troupe is compared with. */
public final class RaftLibraries implements Contestant.Libraries {
  @Override
  public List<Contestant.Factory> factories() {
    return List.of(JGroups.FACTORY, SofaJRaft.FACTORY, Ratis.FACTORY);
  }
}
