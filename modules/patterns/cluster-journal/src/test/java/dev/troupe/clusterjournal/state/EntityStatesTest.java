package dev.troupe.clusterjournal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.State;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EntityStatesTest {

  @TempDir private Path folder;
  private PositionIndex order;
  private EntityStates states;

  @BeforeEach
  void open() throws IOException {
    var tree =
        new LsmTree(FileStorage.open(folder), () -> new Compaction(warning -> {}), key -> key);
    order = new PositionIndex(tree);
    states = new EntityStates(tree, order);
  }

  private Object save(String id, long revision, long write) throws IOException {
    byte[] bytes = {(byte) revision};
    return states.save(
        new SaveState(id, revision, write, List.of(), bytes, 1), FeatureLevel.NEWEST);
  }

  @Test
  void secondWriterOfARevisionIsRejected() throws IOException {
    assertThat(save("basket", 1, 70)).isEqualTo(new Done());
    assertThat(save("basket", 1, 80)).isInstanceOf(Refused.class);
    assertThat(save("basket", 3, 80)).isInstanceOf(Refused.class);
    assertThat(states.read("basket").revision()).isEqualTo(1);
    assertThat(states.read("nobody")).isEqualTo(State.NONE);
  }

  @Test
  void retriedWriteIsAppliedOnce() throws IOException {
    save("basket", 1, 70);
    assertThat(save("basket", 1, 70)).isEqualTo(new Done());
    assertThat(save("basket", 2, 71)).isEqualTo(new Done());
    assertThat(save("basket", 1, 70)).isInstanceOf(Refused.class);
  }

  @Test
  void onlyTheLatestStateOfEachActorIsReported() throws IOException {
    save("one", 1, 70);
    save("two", 1, 71);
    save("one", 2, 72);
    save("one", 3, 73);
    var question = new ReadOrder(Kind.STATES, 0, Wanted.ALL);
    var found =
        order
            .read(question, (id, number, position) -> Optional.of(states.read(id).bytes()))
            .found();
    assertThat(found).extracting(Ordered::id).containsExactly("two", "one");
    assertThat(found.getLast().bytes()).containsExactly(3);
  }
}
