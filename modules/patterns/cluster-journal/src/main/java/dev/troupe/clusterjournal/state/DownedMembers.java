package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin.Down;
import dev.troupe.clusterjournal.protocol.Admin.Downed;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The members of the Pekko cluster that were downed most recently. Stored in the first group, under
 * the key 0, 0, 'w' as {@link Downed}.
 */
record DownedMembers(LsmTree tree) {

  /** Earlier decisions are kept up to this many members. Pekko has long removed any before them. */
  private static final int MAX_EARLIER = 64;

  private static final byte[] KEY = EntityKeys.ofGroup('w');

  Downed read() throws IOException {
    return tree.get(KEY).map(it -> (Downed) Journal.CODEC.message(it)).orElse(Downed.NONE);
  }

  Downed apply(Down decision) throws IOException {
    Downed before = read();
    if (decision.basedOn() != before.revision()) {
      return before;
    }
    List<Long> members =
        Stream.concat(decision.members().stream(), before.members().stream().limit(MAX_EARLIER))
            .toList();
    var after = new Downed(before.revision() + 1, members);
    tree.put(KEY, Journal.CODEC.bytes(after));
    return after;
  }
}
