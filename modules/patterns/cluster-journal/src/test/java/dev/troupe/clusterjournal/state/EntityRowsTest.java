package dev.troupe.clusterjournal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EntityRowsTest implements GroupFiles.Helper {
  private static final String ID = "shard";
  private static final long WRITER = 7;

  @TempDir private Path folder;
  private GroupState state;

  @Override
  public void fetch(List<String> files) {
    throw new AssertionError(files);
  }

  @Override
  public void damaged(GroupFiles files, IOException cause) {
    throw new AssertionError(cause);
  }

  @Override
  public void merge(LsmTree.Writing writing) {
    throw new AssertionError("the tests merge by themselves");
  }

  @BeforeEach
  void claim() throws IOException {
    state = new GroupState(FileStorage.open(folder), this);
    state.featureLevelIs(FeatureLevel.LEVEL_4);
    state.apply(new Journal.Claim(ID, WRITER, 1));
  }

  @AfterEach
  void close() throws IOException {
    state.tree.close();
  }

  private Object write(long number, RowChanges changes) throws IOException {
    var append =
        new Journal.Append(ID, WRITER, List.of(new Journal.Event(number, List.of(), new byte[1])));
    return state.apply(new RowRequests.Write(append, List.of(changes)));
  }

  private static RowChanges put(long version, String key) {
    return new RowChanges(version, List.of(new Row(key, new byte[1], Row.PERMANENT)), List.of(), 0);
  }

  private List<String> keys() throws IOException {
    var keys = new ArrayList<String>();
    for (var after = Optional.of(""); after.isPresent(); ) {
      var page = state.rows.read(new RowRequests.Scan(ID, "", after.get(), 1_000));
      page.rows().forEach(it -> keys.add(it.key()));
      after = page.next();
    }
    return keys;
  }

  @Test
  void retriedWriteDoesNotBringADeletedRowBack() throws IOException {
    write(1, put(1, "a"));
    write(2, new RowChanges(2, List.of(), List.of("a"), 0));
    assertThat(write(1, put(1, "a"))).isEqualTo(new Journal.Done());
    assertThat(keys()).isEmpty();
  }

  @Test
  void writeThatSkipsAVersionOrIsFencedStoresNeitherRowNorEvent() throws IOException {
    assertThat(write(1, put(2, "a"))).isInstanceOf(Journal.Refused.class);
    state.apply(new Journal.Claim(ID, WRITER + 1, 1));
    assertThat(write(1, put(1, "a"))).isEqualTo(new Journal.Fenced());
    assertThat(keys()).isEmpty();
    assertThat(state.events.head(new EntityKeys(ID)).highest()).isZero();
  }

  @Test
  void filesLevelOffWhileEpochsExpireAndShrinkAfterAnErasure() throws IOException {
    write(1, put(1, "kept"));
    for (long epoch : LongStream.range(2, 12).toArray()) {
      var rows =
          IntStream.range(0, 100)
              .mapToObj(it -> new Row(epoch + "-" + it, new byte[1_000], epoch))
              .toList();
      write(epoch, new RowChanges(epoch, rows, List.of(), epoch - 1));
      assertThat(keys()).hasSize(101);
      state.tree.freeze(epoch).write();
      state.tree.compactIfWorthwhile();
      assertThat(state.tree.bytes()).isLessThan(120_000);
      var wanted = List.of(epoch + "-0", (epoch - 1) + "-0", "kept");
      assertThat(state.rows.read(new RowRequests.Get(ID, wanted.stream().sorted().toList())).rows())
          .map(Row::key)
          .containsExactly(epoch + "-0", "kept");
    }
    state.apply(new Admin.Erase(ID, WRITER, 0, Long.MAX_VALUE, List.of()));
    state.tree.freeze(12).write();
    state.tree.compact();
    assertThat(state.tree.bytes()).isLessThan(2_000);
  }
}
