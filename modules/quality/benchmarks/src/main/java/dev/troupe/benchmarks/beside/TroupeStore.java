package dev.troupe.benchmarks.beside;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.core.Bytes;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.PutReply;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.time.version.VersionVector;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Troupe's store, at level quorum. */
record TroupeStore(List<ActorSystem<?>> systems, List<ActorRef<Store.Command>> stores, Bytes value)
    implements ReplicatedStore {

  private static String key(int number, int turn) {
    return "c%d-%d".formatted(number, turn % DistributedDataMain.KEYS);
  }

  @Override
  public Client writing(int number) {
    int node = number % systems.size();
    var asker = new ReplyAddress(systems.get(node));
    var seen = new VersionVector[DistributedDataMain.KEYS];
    Arrays.fill(seen, VersionVector.EMPTY);
    int[] turn = {0};
    return () -> {
      int key = turn[0]++ % DistributedDataMain.KEYS;
      PutReply reply =
          asker.ask(
              stores.get(node),
              to -> new Store.Put(key(number, key), value, seen[key], Level.QUORUM, to));
      if (reply instanceof Written written) {
        seen[key] = seen[key].join(VersionVector.EMPTY.with(written.dot()));
        return true;
      }
      return false;
    };
  }

  @Override
  public Client reading(int number) {
    int node = number % systems.size();
    var asker = new ReplyAddress(systems.get(node));
    int[] turn = {0};
    return () -> {
      GetReply reply =
          asker.ask(
              stores.get(node), to -> new Store.Get(key(number, turn[0]++), Level.QUORUM, to));
      return reply instanceof Found found && !found.siblings().versions().isEmpty();
    };
  }
}
