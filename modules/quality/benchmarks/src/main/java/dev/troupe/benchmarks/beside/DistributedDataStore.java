package dev.troupe.benchmarks.beside;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWRegister;
import org.apache.pekko.cluster.ddata.LWWRegisterKey;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.Get;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.GetResponse;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.GetSuccess;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.ReadMajority;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.Update;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.UpdateResponse;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.UpdateSuccess;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator.WriteMajority;

/** Pekko Distributed Data, with durable last-write-wins registers and majority consistency. */
record DistributedDataStore(List<ActorSystem<?>> systems, String value) implements ReplicatedStore {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The replicator starts on first use, so start it on every node. */
  DistributedDataStore {
    systems.forEach(DistributedData::get);
  }

  private static Key<LWWRegister<String>> key(int number, int turn) {
    return LWWRegisterKey.create("c%d-%d".formatted(number, turn % DistributedDataMain.KEYS));
  }

  @Override
  public Client writing(int number) {
    int node = number % systems.size();
    var asker = new ReplyAddress(systems.get(node));
    var replicator = DistributedData.get(systems.get(node)).replicator();
    var self = DistributedData.get(systems.get(node)).selfUniqueAddress();
    int[] turn = {0};
    return () -> {
      var key = key(number, turn[0]++);
      UpdateResponse<LWWRegister<String>> reply =
          asker.ask(
              replicator,
              to ->
                  new Update<>(
                      key,
                      LWWRegister.create(self, ""),
                      new WriteMajority(TIMEOUT),
                      to,
                      before -> before.withValue(self, value)));
      return reply instanceof UpdateSuccess;
    };
  }

  @Override
  public Client reading(int number) {
    int node = number % systems.size();
    var asker = new ReplyAddress(systems.get(node));
    var replicator = DistributedData.get(systems.get(node)).replicator();
    int[] turn = {0};
    return () -> {
      var key = key(number, turn[0]++);
      GetResponse<LWWRegister<String>> reply =
          asker.ask(replicator, to -> new Get<>(key, new ReadMajority(TIMEOUT), to));
      return reply instanceof GetSuccess;
    };
  }
}
