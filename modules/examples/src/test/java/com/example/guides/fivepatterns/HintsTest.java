package com.example.guides.fivepatterns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.testkit.ProtocolTestKit;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

class HintsTest {

  static CompletionStage<Done> saveAddress(ActorSystem<?> system, String customer, String address) {
    ReplicatedStore<String> addresses = Replication.get(system).store("addresses", String.class);
    return addresses.update(customer, previous -> address);
  }

  @Test
  @ExtendWith(TroupeExtension.class)
  void savedAddressCanBeRead(TroupeTestKit troupe) {
    troupe.await(saveAddress(troupe.system(), "ada", "1 Main Street"));

    var addresses = Replication.get(troupe.system()).store("addresses", String.class);
    assertThat(troupe.await(addresses.get("ada")).values()).containsExactly("1 Main Street");
  }

  @Test
  void returningReplicaReceivesTheWriteThatItMissed() {
    String config = "troupe.store { nodes = [n1, n2], replication-factor = 2 }";
    try (var kit = ProtocolTestKit.create(config)) {
      var store = StoreSettings.from(kit.config());
      var hints = HintsSettings.from(kit.config());
      var n1 = kit.spawn(HintedStore.create(kit.node("n1"), store, hints, /* health= */ false));
      var n2 = kit.spawn(HintedStore.create(kit.node("n2"), store, hints, /* health= */ false));
      kit.timePasses(Duration.ofSeconds(5)); // New replicas first copy from each other.

      kit.stop(n2);
      TestProbe<Store.PutReply> writer = kit.probe();
      n1.tell(new Store.Put("ada", Bytes.of("milk"), VersionVector.EMPTY, Level.ONE, writer.ref()));
      kit.timePasses(Duration.ofSeconds(1));
      writer.expectMessageClass(Store.Written.class);

      n2 = kit.spawn(HintedStore.create(kit.node("n2"), store, hints, /* health= */ false));
      kit.timePasses(Duration.ofSeconds(15)); // n1 tries again about every 12 s.

      kit.stop(n1);
      TestProbe<Store.GetReply> reader = kit.probe();
      n2.tell(new Store.Get("ada", Level.ONE, reader.ref()));
      assertThat(reader.expectMessageClass(Store.Found.class).siblings().values())
          .containsExactly(Content.of(Bytes.of("milk")));
    }
  }
}
