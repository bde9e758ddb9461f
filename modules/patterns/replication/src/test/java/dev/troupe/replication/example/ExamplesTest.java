package dev.troupe.replication.example;

import static dev.troupe.replication.example.CartTest.call;
import static dev.troupe.replication.example.CartTest.cart;
import static dev.troupe.replication.example.CartTest.carts;
import static dev.troupe.replication.example.CartTest.start;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.ReplicatedStore.Entry;
import dev.troupe.replication.merkle.MerkleTree;
import dev.troupe.replication.partition.HashRing;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Ring;
import dev.troupe.replication.store.Store;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The examples of this module's manual page, run. */
class ExamplesTest {

  /** Only a read can repair a replica: hints are retried too late. */
  private static final String NO_REPLAY = "troupe.hints.retry-interval = 1h";

  private static Object readOne(Simulation sim, String node) {
    return call(
        sim, node, it -> carts(it).withLevel(Level.ONE).get("ada").thenApply(Entry::values));
  }

  @Test
  void sloppyWriteReachesTheReplicasThatWereDown() {
    try (var sim = start(1, 4, "troupe.store { nodes = [n1, n2, n3, n4], read-repair = off }")) {
      sim.runFor(Duration.ofSeconds(1));
      var ring = new Ring(Stream.of("n1", "n2", "n3", "n4").map(NodeId::new).toList(), 4, 3);
      var replicas = ring.replicas(ring.partition("carts/ada")).stream().map(NodeId::name).toList();
      var down = replicas.subList(1, 3);
      down.forEach(node -> sim.node(node).crash());
      assertThat(
              call(sim, replicas.getFirst(), it -> Cart.addDuringAnOutage(carts(it), "ada", "ale")))
          .isEqualTo(Done.done());
      down.forEach(node -> sim.node(node).restart());
      sim.runFor(Duration.ofSeconds(20));
      sim.node(replicas.getFirst()).crash();
      assertThat(readOne(sim, down.getFirst())).isEqualTo(List.of(cart("ale")));
    }
  }

  @Test
  void staleReplicaServesTheSessionAndIsRepairedByARead() {
    try (var sim = start(1, 3, NO_REPLAY)) {
      sim.runFor(Duration.ofSeconds(1));
      sim.node("n3").crash();
      call(sim, "n1", it -> Cart.add(it, "ada", "ale"));
      var saved = (Store.Reply) call(sim, "n1", it -> Profile.save(it, "", Bytes.of("Ada L.")));
      String cookie = Profile.nextCookie("", saved);
      sim.runFor(Duration.ofSeconds(5));
      sim.node("n3").restart();
      sim.runFor(Duration.ofSeconds(1));

      var loaded = (Store.Found) call(sim, "n3", it -> Profile.load(it, cookie));
      assertThat(loaded.siblings().values()).containsExactly(Content.of(Bytes.of("Ada L.")));

      assertThat(readOne(sim, "n3")).isEqualTo(List.of());
      assertThat(call(sim, "n1", it -> Cart.readAndRepair(it, "ada"))).isEqualTo(cart("ale"));
      sim.runFor(Duration.ofSeconds(1));
      List.of("n1", "n2").forEach(node -> sim.node(node).crash());
      assertThat(readOne(sim, "n3")).isEqualTo(List.of(cart("ale")));
    }
  }

  /** Returns my keys in the subtrees that differ. Start with the root, whose path is "". */
  static List<String> candidates(MerkleTree mine, MerkleTree theirs, String path) {
    var keys = new ArrayList<String>();
    List<Long> myHashes = mine.below(path);
    List<Long> theirHashes = theirs.below(path); // one request to the other replica
    for (int child = 0; child < 16; child++) {
      if (!myHashes.get(child).equals(theirHashes.get(child))) {
        String next = path + Integer.toHexString(child);
        boolean descend = MerkleTree.isBranch(myHashes.get(child));
        keys.addAll(descend ? candidates(mine, theirs, next) : mine.keys(next));
      }
    }
    return keys;
  }

  @Test
  void treesFindTheKeyThatDiffers() {
    var mine = new MerkleTree();
    var theirs = new MerkleTree();
    for (int i = 0; i < 1000; i++) {
      mine.put("key " + i, "version 1");
      theirs.put("key " + i, "version 1");
    }
    assertThat(candidates(mine, theirs, "")).isEmpty();
    mine.put("key 17", "version 2");
    mine.put("new key", "version 1");
    assertThat(candidates(mine, theirs, "")).containsExactlyInAnyOrder("key 17", "new key");
  }

  @Test
  void ringPlacesAKeyOnDistinctNodes() {
    var virtualNodes = new HashMap<NodeId, Integer>();
    for (String name : List.of("cache-1", "cache-2", "cache-3", "cache-4")) {
      virtualNodes.put(new NodeId(name), 100); // With 200, a node would get twice the share.
    }
    var ring = new HashRing(virtualNodes);
    List<NodeId> replicas = ring.replicas("customer-17", 2); // the same on every node
    assertThat(replicas).hasSize(2).doesNotHaveDuplicates().isSubsetOf(virtualNodes.keySet());
  }

  @Test
  void bestOfferReportsMissingShops() {
    Map<String, Call<Integer>> shops =
        Map.of(
            "corner", left -> CompletableFuture.completedFuture(300),
            "market", left -> CompletableFuture.completedFuture(250),
            "slow", left -> new CompletableFuture<>());
    try (var sim = Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).start()) {
      assertThat(call(sim, "n1", it -> Shops.bestOffer(it, shops)))
          .isEqualTo(new Shops.Offer(Optional.of(250), Set.of("slow")));
    }
  }

  @Test
  void orderGoesToTheLeastLoadedShop() {
    var shops = Shops.balancer();
    var busy = new AtomicReference<String>();
    Shops.buy(
        shops,
        shop -> {
          busy.set(shop);
          return new CompletableFuture<>();
        });
    var bought = Shops.buy(shops, CompletableFuture::completedFuture).toCompletableFuture();
    assertThat(bought.join()).isNotEqualTo(busy.get());
  }
}
