package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Erase;
import dev.troupe.clusterjournal.protocol.Admin.ErasureStep;
import dev.troupe.clusterjournal.protocol.Admin.Identity;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Membership;
import dev.troupe.clusterjournal.protocol.Admin.PlanErasure;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.Admin.Register;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Fenced;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.state.Erasure;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ErasureTest {

  private OneGroup group;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    group = new OneGroup(folder);
    group.featureLevelIs(FeatureLevel.LEVEL_2);
  }

  private void write(long writer, int events) {
    group.change(new Claim("cart", writer, 1));
    var all =
        LongStream.rangeClosed(1, events).mapToObj(it -> new Event(it, List.of(), new byte[1]));
    group.change(new Append("cart", writer, all.toList()));
  }

  private List<Ordered> listed(Kind kind) {
    return ((OrderedPage) group.ask(new ReadOrder(kind, 0, Wanted.ALL))).found();
  }

  @Test
  void longHistoryIsErasedInSteps() {
    write(7, 2 * Erasure.EVENTS_PER_STEP + 1);
    int steps = 0;
    for (long after = 0; after < Long.MAX_VALUE; steps++) {
      long upTo = ((ErasureStep) group.ask(new PlanErasure("cart", after))).upTo();
      group.change(new Erase("cart", 7, after, upTo, List.of()));
      after = upTo;
    }
    assertThat(steps).isEqualTo(3);
    assertThat(listed(Kind.EVENTS)).isEmpty();
    assertThat(listed(Kind.IDS)).isEmpty();
    assertThat(group.ask(new ReadHighest("cart"))).isEqualTo(new Highest(0));
  }

  @Test
  void partlyErasedEntityRecoversEmpty() {
    write(7, Erasure.EVENTS_PER_STEP + 5);
    group.change(new SavePart("cart", 7, new Snapshot(10, 99), 0, 1, new byte[1]));
    group.change(new Erase("cart", 7, 0, Erasure.EVENTS_PER_STEP, List.of()));

    assertThat(((Page) group.ask(new ReadEvents("cart", 1, Long.MAX_VALUE))).events()).isEmpty();
    assertThat(((Claimed) group.change(new Claim("cart", 8, 1))).newest()).isEqualTo(Found.NONE);
  }

  @Test
  void retriedErasureSparesTheNextEntityWithThatId() {
    write(7, 3);
    var erase = new Erase("cart", 7, 0, Long.MAX_VALUE, List.of());
    group.change(erase);
    assertThat(group.change(erase)).isEqualTo(new Journal.Done());
    write(8, 2);
    assertThat(group.change(erase)).isEqualTo(new Fenced());
    assertThat(listed(Kind.EVENTS)).hasSize(2);
  }

  @Test
  void firstIdentityWinsAndOtherJournalsRegisterNothing() {
    var own = new Membership(1, 5, List.of("a"));
    group.change(new Register(1, List.of(own)));
    group.change(new Register(1, List.of(new Membership(1, 4, List.of("older")))));
    assertThat(group.change(new Register(2, List.of(new Membership(2, 9, List.of("b"))))))
        .isEqualTo(new Identity(1));
    assertThat(((Catalog) group.ask(new ReadCatalog())).layout())
        .isEqualTo(new Layout(1, List.of(own)));
  }
}
