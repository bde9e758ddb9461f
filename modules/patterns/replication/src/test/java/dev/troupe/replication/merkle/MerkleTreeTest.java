package dev.troupe.replication.merkle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MerkleTreeTest {

  private static MerkleTree tree(Map<String, String> entries) {
    var tree = new MerkleTree();
    entries.forEach(tree::put);
    return tree;
  }

  private static Map<String, String> keys(int many) {
    var keys = new TreeMap<String, String>();
    IntStream.range(0, many).forEach(i -> keys.put("key-" + i, "as it was"));
    return keys;
  }

  /** Returns the paths of the keys that differ, by descending only where hashes differ. */
  private static List<String> unlike(MerkleTree one, MerkleTree other) {
    var found = new ArrayList<String>();
    var paths = new ArrayList<>(List.of(""));
    while (!paths.isEmpty()) {
      String path = paths.removeLast();
      for (int digit = 0; digit < 16; digit++) {
        long here = one.below(path).get(digit);
        long there = other.below(path).get(digit);
        if (here != there) {
          boolean isBranch = MerkleTree.isBranch(here) || MerkleTree.isBranch(there);
          (isBranch ? paths : found).add(path + Integer.toHexString(digit));
        }
      }
    }
    return found;
  }

  /** The order of insertions, and keys that were removed again, make no difference. */
  @Test
  void equalContentGivesEqualTrees() {
    var random = new Random(7);
    for (int round = 0; round < 50; round++) {
      var entries = keys(random.nextInt(200));
      var names = new ArrayList<>(entries.keySet());
      Collections.shuffle(names, random);
      var tree = tree(keys(random.nextInt(200)));
      names.forEach(name -> tree.put(name, "something else"));
      names.forEach(name -> tree.put(name, entries.get(name)));
      keys(200).keySet().stream().filter(key -> !entries.containsKey(key)).forEach(tree::remove);
      assertThat(tree.below("")).isEqualTo(tree(entries).below(""));
      assertThat(unlike(tree, tree(entries))).isEmpty();
      assertThat(tree.keys("")).hasSameElementsAs(names);
    }
  }

  @Test
  void comparisonFindsExactlyTheDifferingKeys() {
    var random = new Random(7);
    for (int round = 0; round < 100; round++) {
      var here = keys(random.nextInt(300));
      var there = new TreeMap<>(here);
      var changed = new TreeSet<String>();
      for (int change = random.nextInt(20); change > 0; change--) {
        String key = "key-" + random.nextInt(400);
        changed.add(key);
        if (random.nextBoolean() && here.containsKey(key)) {
          there.remove(key);
        } else {
          there.put(key, "changed");
        }
      }
      var one = tree(here);
      var other = tree(there);
      var found = new TreeSet<String>();
      for (String path : unlike(one, other)) {
        assertThat(one.keys(path).size() + other.keys(path).size()).isBetween(1, 2);
        found.addAll(one.keys(path));
        found.addAll(other.keys(path));
      }
      assertThat(found).isEqualTo(changed);
    }
  }

  /** Among forty keys some share a path, so one can take the other's position. */
  @Test
  void hashDependsOnWhichKeyHasAValue() {
    for (int i = 0; i < 40; i++) {
      for (int j = 0; j < i; j++) {
        assertThat(unlike(tree(Map.of("key-" + i, "1")), tree(Map.of("key-" + j, "1"))))
            .isNotEmpty();
      }
    }
  }

  @Test
  void cachedHashesFollowChanges() {
    var tree = tree(keys(1000));
    var before = tree.below("");
    tree.put("key-500", "changed");
    assertThat(tree.below("")).isNotEqualTo(before);
    tree.put("key-500", "as it was");
    assertThat(tree.below("")).isEqualTo(before);
    tree.remove("key-500");
    assertThat(tree.below("")).isNotEqualTo(before);
  }

  /** One tree has a subtree where the other has a single key, which is still found. */
  @Test
  void treesOfDifferentDepthAreCompared() {
    assertThat(unlike(tree(keys(1)), tree(keys(1000)))).hasSize(999);
    assertThat(unlike(tree(keys(0)), tree(keys(1000)))).hasSize(1000);
  }

  @Test
  void nothingIsBelowAPathThatNoKeyHas() {
    var tree = tree(keys(1));
    assertThat(tree.below("zz")).containsOnly(0L);
    assertThat(tree.keys("-")).isEmpty();
  }
}
