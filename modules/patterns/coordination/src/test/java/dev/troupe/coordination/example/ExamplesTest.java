package dev.troupe.coordination.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.core.node.NodeId;
import org.junit.jupiter.api.Test;

/** Runs the fencing example of this module's manual page. */
class ExamplesTest {

  @Test
  void pausedLeaderCannotWriteAfterItIsReplaced() {
    var diary = new Diary();
    var sleeper = new NodeId("node-1");
    var successor = new NodeId("node-2");
    assertThat(diary.write(new FencingToken(1), sleeper, "invoice 1")).isTrue();
    assertThat(diary.write(new FencingToken(2), successor, "invoice 2")).isTrue();
    assertThat(diary.write(new FencingToken(1), sleeper, "invoice 2")).isFalse();
    assertThat(diary.lines).containsExactly("invoice 1", "invoice 2");
  }
}
