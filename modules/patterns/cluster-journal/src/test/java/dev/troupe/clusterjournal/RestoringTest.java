package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.BeginRestore;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.EndRestore;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadRestore;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.Restorable;
import dev.troupe.clusterjournal.protocol.Journal.Restore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoringTest {

  private static final Event FIRST = new Event(1, List.of(), new byte[] {1});

  private OneGroup group;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    group = new OneGroup(folder);
  }

  private static Restore part(long backup) {
    var event = new Placed(5000, FIRST);
    return new Restore(
        backup, new Entity("cart", 1, 0, List.of(event), Optional.empty(), Found.NONE));
  }

  private static void assertRefused(Object answer, String why) {
    assertThat(answer)
        .isInstanceOfSatisfying(Refused.class, no -> assertThat(no.why()).contains(why));
  }

  @Test
  void partlyRestoredGroupRejectsRequests() {
    group.change(new Claim("cart", 7, 1)); // too early: it has found nothing
    assertThat(group.change(new BeginRestore(3))).isEqualTo(new Done());
    assertRefused(group.change(new Append("cart", 7, List.of(FIRST))), "is being restored");
    assertRefused(group.change(new Claim("cart", 8, 1)), "is being restored");
    assertThatThrownBy(() -> group.ask(new ReadEvents("cart", 1, 9)))
        .hasMessageContaining("is being restored");
    group.change(part(3));
    group.change(new EndRestore(3, 9000));
    assertThat(group.change(new Append("cart", 7, List.of(FIRST)))).isEqualTo(new Fenced());
    assertThat(group.change(new Claim("cart", 8, 1)))
        .isInstanceOfSatisfying(
            Claimed.class, claimed -> assertThat(claimed.highest()).isEqualTo(1));
  }

  @Test
  void interruptedRestoreResumesAndLateRetriesChangeNothing() {
    group.change(new BeginRestore(3));
    assertRefused(group.change(new BeginRestore(4)), "another backup");
    assertThat(group.ask(new ReadRestore(3))).isEqualTo(new Restorable(false));
    assertThat(group.change(new BeginRestore(3))).isEqualTo(new Done());
    group.change(part(3));
    group.change(part(3));
    group.change(new EndRestore(3, 9000));
    assertThat(group.ask(new ReadRestore(3))).isEqualTo(new Restorable(true));
    group.change(new Claim("cart", 8, 1));
    group.change(new BeginRestore(3));
    group.change(part(3));
    var second = new Event(2, List.of(), new byte[] {2});
    assertThat(group.change(new Append("cart", 8, List.of(second)))).isEqualTo(new Done());
  }

  @Test
  void restoreIntoANonEmptyGroupIsRejected() {
    group.change(new Claim("cart", 7, 1));
    group.change(new Append("cart", 7, List.of(FIRST)));
    assertRefused(group.ask(new ReadRestore(3)), "is not empty");
    assertRefused(group.change(new BeginRestore(3)), "is not empty");
    assertThat(group.change(new Claim("cart", 8, 1))).isInstanceOf(Claimed.class);
  }
}
