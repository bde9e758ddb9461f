package dev.troupe.log.lsm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.log.lsm.LsmTree.Writing;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.FaultyStorage;
import dev.troupe.log.storage.ForwardingStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LsmTreeTest {

  private final FaultyStorage storage = new FaultyStorage();
  private LsmTree tree = new LsmTree(storage, () -> (key, value) -> true, key -> key);

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static TreeMap<String, String> all(LsmTree tree, String from) throws IOException {
    var all = new TreeMap<String, String>();
    for (Entries at = tree.from(bytes(from)); at.next(); ) {
      assertThat(all.put(text(at.key()), text(at.value()))).isNull();
      assertThat(all.lastKey()).isEqualTo(text(at.key()));
    }
    return all;
  }

  /** Against a map, with a crash at any write to the disk. */
  @Tag("slow")
  @Test
  void lastListOfFilesSurvivesACrash() throws IOException {
    int crashes = 0;
    for (int seed = 1; seed <= 100; seed++) {
      crashes += live(FaultyStorage.random(seed)) ? 1 : 0;
    }
    assertThat(crashes).isBetween(20, 99);
  }

  private static boolean live(Random random) throws IOException {
    var storage = new FaultyStorage();
    var tree = new LsmTree(storage, () -> (key, value) -> true, key -> key);
    tree.limitFileSize(random.nextBoolean() ? 10_000 : Long.MAX_VALUE);
    var model = new TreeMap<String, String>();
    List<String> files = List.of();
    var saved = new TreeMap<String, String>();
    storage.crashAtOperation(1 + random.nextInt(600));
    try {
      for (int index = 1; index <= 400; index++) {
        String key = "k" + random.nextInt(60);
        if (random.nextInt(4) == 0) {
          tree.delete(bytes(key));
          model.remove(key);
        } else {
          String value = index + "-".repeat(random.nextInt(3000));
          tree.put(bytes(key), bytes(value));
          model.put(key, value);
        }
        if (random.nextInt(10) == 0) {
          var now = new TreeMap<>(model);
          files = tree.freeze(index).write();
          saved = now;
          Optional<Writing> merge = tree.merge();
          if (merge.isPresent()) {
            files = merge.get().write();
          }
          tree.discard(files);
          tree.deleteDiscarded();
        }
        String asked = "k" + random.nextInt(60);
        assertThat(tree.get(bytes(asked)).map(LsmTreeTest::text).orElse(null))
            .isEqualTo(model.get(asked));
        if (random.nextInt(20) == 0) {
          assertThat(all(tree, asked)).isEqualTo(model.tailMap(asked));
        }
      }
    } catch (IOException crash) {
      assertThat(storage.hasCrashed()).isTrue();
    }
    boolean crashed = storage.hasCrashed();
    var next = new LsmTree(storage.crash(random), () -> (key, value) -> true, key -> key);
    next.restore(files);
    assertThat(all(next, "")).isEqualTo(saved);
    return crashed;
  }

  /** Those whose keys begin alike are read together, and other files are passed over. */
  @Test
  void aFamilyIsReadByItself() throws IOException {
    tree = new LsmTree(storage, () -> (key, value) -> true, key -> Arrays.copyOf(key, 2));
    tree.limitFileSize(50); // families straddle files
    for (int i = 0; i < 300; i++) {
      tree.put(bytes("%02d-%d".formatted(i % 90 + 1, i)), bytes("" + i));
      if (i % 30 == 29) {
        tree.freeze(i).write();
      }
    }
    for (int i = 0; i < 100; i++) {
      var found = new ArrayList<String>();
      for (Entries at = tree.family(bytes("%02d-".formatted(i))); at.next(); ) {
        found.add(text(at.value()));
      }
      int family = i;
      assertThat(found)
          .containsExactlyInAnyOrderElementsOf(
              IntStream.range(0, 300)
                  .filter(it -> it % 90 + 1 == family)
                  .mapToObj(Integer::toString)
                  .toList());
    }
    long readBefore = storage.readBytes();
    assertThat(readBefore).isPositive();
    // This family would lie amid the others, so only the Bloom filters can rule it out.
    assertThat(tree.family(bytes("4x-")).next()).isFalse();
    assertThat(storage.readBytes()).as("the bytes read so far").isEqualTo(readBefore);
  }

  @Test
  void mergesKeepFilesFewAndDropGarbage() throws IOException {
    tree = new LsmTree(storage, () -> (key, value) -> !text(key).startsWith("old"), key -> key);
    tree.put(bytes("old-1"), bytes("x"));
    for (int i = 1; i <= 100; i++) {
      tree.put(bytes("key-" + i), bytes("y".repeat(100)));
      var files = tree.freeze(i).write();
      var merge = tree.merge();
      tree.discard(merge.isPresent() ? merge.get().write() : files);
      tree.deleteDiscarded();
      assertThat(storage.list()).hasSizeLessThanOrEqualTo(8);
    }
    assertThat(all(tree, "")).hasSize(100).doesNotContainKey("old-1");
  }

  @Test
  void aFileThatCouldNotBeWrittenIsWrittenWithTheNext() throws IOException {
    tree.put(bytes("a"), bytes("1"));
    storage.limitRoom(1);
    Writing first = tree.freeze(1);
    assertThatThrownBy(first::write).isInstanceOf(IOException.class);
    storage.limitRoom(Long.MAX_VALUE);
    tree.put(bytes("b"), bytes("2"));
    tree.put(bytes("a"), bytes("3"));
    var files = tree.freeze(2).write();
    var other = new LsmTree(storage, () -> (key, value) -> true, key -> key);
    other.restore(files);
    assertThat(all(other, "")).isEqualTo(new TreeMap<>(Map.of("a", "3", "b", "2")));
  }

  @Test
  void aFlippedBitIsNotTakenForAValue() throws IOException {
    tree.put(bytes("a"), bytes("1"));
    String file = tree.freeze(1).write().getFirst();
    long size = storage.size(file);
    var content = ByteBuffer.allocate((int) size);
    try (var in = storage.openForRead(file)) {
      in.read(content, 0);
    }
    for (int at = 0; at < size; at++) {
      byte[] damaged = content.array().clone();
      damaged[at] ^= 4;
      storage.delete(file);
      try (var out = storage.openForAppend(file)) {
        out.append(ByteBuffer.wrap(damaged));
      }
      var other = new LsmTree(storage, () -> (key, value) -> true, key -> key);
      assertThatThrownBy(
              () -> {
                other.restore(List.of(file));
                other.get(bytes("a"));
              })
          .as("byte %d", at)
          .isInstanceOf(CorruptFileException.class)
          .hasMessageContaining(file);
    }
  }

  /** A member writes a snapshot of its own, and is sent a newer one by its leader. */
  @Test
  void aFileThatIsWrittenWhileAllIsReplacedDoesNotCount() throws IOException {
    tree.put(bytes("a"), bytes("new"));
    var newer = tree.freeze(9).write();
    var interrupted =
        new ForwardingStorage(storage) {
          @Override
          public void forceFolder() throws IOException {
            tree.restore(newer);
          }
        };
    tree = new LsmTree(interrupted, () -> (key, value) -> true, key -> key);
    tree.put(bytes("a"), bytes("old"));
    var failure = catchThrowable(tree.freeze(1)::write);
    assertThat(all(tree, "")).isEqualTo(Map.of("a", "new"));
    assertThat(failure).hasMessageContaining("replaced");
  }

  /** Beyond this many keys, the builder no longer keeps a hash for each. */
  @Tag("slow")
  @Test
  void filterOfVeryManyKeysIsSizedByTheEstimate() {
    int keys = KeyFilter.Builder.MAX_HASHES + 200_000;
    var builder = new KeyFilter.Builder(keys + 8);
    IntStream.range(0, keys).forEach(i -> builder.add(ByteBuffer.allocate(4).putInt(i).array()));
    KeyFilter filter = builder.build();
    IntPredicate mayHave = i -> filter.mayHave(ByteBuffer.allocate(4).putInt(i).array());
    assertThat(filter.bytes()).hasSize((keys + 8) * 10 / 8);
    assertThat(IntStream.range(0, keys).allMatch(mayHave)).isTrue();
    assertThat(IntStream.range(keys, keys + 10_000).filter(mayHave).count()).isLessThan(200);
    assertThat(filter.estimatedKeys()).isBetween(keys * 95L / 100, keys * 105L / 100);
  }

  @Test
  void incompleteFileIsDeleted() throws IOException {
    tree.put(bytes("a"), bytes("1"));
    storage.limitRoom(1);
    assertThatThrownBy(tree.freeze(1)::write).isInstanceOf(IOException.class);
    storage.limitRoom(Long.MAX_VALUE);
    var files = tree.freeze(2).write();
    tree.discard(files);
    tree.deleteDiscarded();
    assertThat(storage.list()).isEqualTo(files);
  }

  private List<String> flushHundredKeys() throws IOException {
    tree.limitFileSize(1000);
    IntStream.range(100, 200).forEach(i -> tree.put(bytes("k" + i), new byte[90]));
    return tree.freeze(1).write();
  }

  @Test
  void flushesAndMergesWriteFilesOfBoundedSize() throws IOException {
    assertThat(flushHundredKeys()).hasSize(10);
    tree.delete(bytes("k100"));
    tree.freeze(2).write();
    tree.compact();
    tree.discard(List.of());
    tree.deleteDiscarded();
    assertThat(all(tree, "")).hasSize(99);
    assertThat(storage.list()).hasSize(10);
    for (String file : storage.list()) {
      assertThat(storage.size(file)).isLessThan(1200);
    }
  }

  @Test
  void sameRangeDividedAtOtherKeysHasOtherFileNames() throws IOException {
    var other = new LsmTree(new FaultyStorage(), () -> (key, value) -> true, key -> key);
    other.limitFileSize(1000);
    IntStream.range(101, 200).forEach(i -> other.put(bytes("k" + i), new byte[90]));
    assertThat(other.freeze(1).write()).doesNotContainAnyElementsOf(flushHundredKeys());
  }
}
