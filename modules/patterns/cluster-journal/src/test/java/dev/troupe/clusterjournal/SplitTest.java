package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Append;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.FindSnapshot;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.OfId;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadEntities;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.ReadState;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.protocol.Journal.State;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Moved;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.replica.Splitter;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups that split must give the same replies as one that never splits. */
@Tag("slow")
class SplitTest {

  /** Four in each quarter of the slices. */
  private static final List<String> IDS =
      IntStream.range(0, 16).mapToObj(i -> Character.toString(1024 + 64 * i)).toList();

  @TempDir private Path folder;
  private Random random;
  private OneGroup whole;
  private Splitting split;
  private final Map<String, Long> writers = new TreeMap<>();

  /** The offset of one reader for each id's slice. */
  private final Map<String, Long> offsets = new TreeMap<>();

  private void begin(int seed) throws IOException {
    random = new Random(seed);
    whole = new OneGroup(folder.resolve("whole-" + seed));
    split = new Splitting(folder.resolve("split-" + seed), random);
    offsets.clear();
    IDS.forEach(this::claim);
    IntStream.range(0, 100).forEach(i -> write());
  }

  private Object both(OfId asked) {
    Object expected = whole.answer(asked);
    Object answer = split.ask(asked);
    if (answer instanceof Claimed it) {
      answer = new Claimed(it.highest(), it.newest(), ((Claimed) expected).index(), it.token());
    } else if (answer instanceof Journal.Page it) { // each group counts its own positions
      answer = new Journal.Page(it.events(), it.isLast(), ((Journal.Page) expected).position());
    }
    assertThat(Journal.CODEC.bytes(answer))
        .as("%s: %s", asked, answer)
        .isEqualTo(Journal.CODEC.bytes(expected));
    return answer;
  }

  private void claim(String id) {
    both(new Claim(id, writers.merge(id, 1L, Long::sum), 1));
  }

  /** Now and then more than a parcel holds. */
  private byte[] bytes() {
    var bytes = new byte[random.nextInt(random.nextInt(6) == 0 ? 3 * Splitting.PARCEL_BYTES : 20)];
    random.nextBytes(bytes);
    return bytes;
  }

  private void write() {
    String id = IDS.get(random.nextInt(IDS.size()));
    long writer = writers.get(id) - (random.nextInt(10) == 0 ? 1 : 0);
    long highest = ((Highest) both(new ReadHighest(id))).number();
    switch (random.nextInt(9)) {
      case 0 -> claim(id);
      case 1 -> both(new DeleteEvents(id, writer, highest - 1));
      case 2 -> both(new SavePart(id, writer, new Snapshot(highest, 1), 0, 1, bytes()));
      case 3 -> both(new DeleteSnapshots(id, writer, Range.ANY));
      case 4, 5 -> {
        long revision = ((State) both(new ReadState(id))).revision() + 1;
        both(new SaveState(id, revision, revision, List.of(), bytes(), 1));
      }
      default -> append(id, writer, highest + 1);
    }
  }

  private void append(String id, long writer, long number) {
    if (both(new Append(id, writer, List.of(new Event(number, List.of(), bytes()))))
        instanceof Done) {
      var news = order(Kind.EVENTS, id, offsets.getOrDefault(id, 0L));
      assertThat(news.found()).extracting(Ordered::number).containsExactly(number);
      offsets.put(id, news.seenTo());
    }
  }

  private OrderedPage order(Kind kind, String id, long after) {
    return (OrderedPage)
        split.ask(Slices.of(id), it -> new ReadOrder(kind, after, Wanted.ALL.in(it))).answer();
  }

  private void compare(String id) {
    both(new ReadEvents(id, 1, Long.MAX_VALUE));
    both(new ReadState(id));
    if (both(new FindSnapshot(id, Range.ANY)) instanceof Found(var snapshot, int parts)
        && parts > 0) {
      both(new ReadPart(id, snapshot, 0));
    }
    for (Kind kind : Kind.values()) {
      var all = (OrderedPage) whole.ask(new ReadOrder(kind, 0, Wanted.ALL.in(Slices.of(id))));
      assertThat(order(kind, id, 0).found().stream().map(Ordered::number).toList())
          .isEqualTo(all.found().stream().map(Ordered::number).toList());
    }
  }

  private void grow() throws IOException {
    for (int steps = 0; !split.hasEnded(); steps++) {
      assertThat(steps).isLessThan(20_000);
      split.step();
      if (random.nextInt(2) == 0) {
        write();
      }
      if (random.nextInt(30) == 0) {
        split.groups.get(random.nextInt(split.groups.size())).saveAndRestart();
      }
    }
  }

  @Test
  void writersAndReadersNoticeNothing() throws IOException {
    for (int seed = 1; seed <= Integer.getInteger("troupe.seeds", 40); seed++) {
      begin(seed);
      grow();
      IDS.forEach(this::compare);
      assertThat(IDS.stream().map(id -> split.ask(Slices.of(id), it -> new ReadHighest(id))))
          .extracting(it -> it.share().group())
          .containsExactly(0, 0, 0, 0, 2, 2, 2, 2, 1, 1, 1, 1, 3, 3, 3, 3);
    }
  }

  @Test
  void claimsAndTheirTokensContinueInTheNewGroup() throws IOException {
    split = new Splitting(folder, new Random(1));
    split.groups.forEach(it -> it.featureLevelIs(FeatureLevel.NEWEST));
    String id = IDS.getLast();
    var claim = new Claim(id, 7, 1, true);
    long token = ((Claimed) split.ask(claim)).token();
    while (!split.hasEnded()) {
      split.step();
    }

    assertThat(((Claimed) split.ask(claim)).token()).as("a retry").isEqualTo(token);
    assertThat(split.ask(new DeleteEvents(id, claim.writerWith(token), 0))).isEqualTo(new Done());
    assertThat(((Claimed) split.ask(new Claim(id, 8, 1, true))).token()).isGreaterThan(token);
  }

  @Test
  void movedSlicesAreRemovedFromDisk() throws IOException {
    begin(1);
    both(new SaveState(Character.toString(2047), 1, 1, List.of(), new byte[100_000], 1));
    OneGroup first = split.groups.getFirst();
    assertThat(first.saveAndRestart()).isGreaterThan(100_000);
    while (!split.hasEnded()) {
      split.step();
    }
    both(new SaveState(Character.toString(1025), 1, 1, List.of(), new byte[100_000], 1));
    assertThat(first.saveAndRestart()).isBetween(100_000L, 150_000L);
  }

  @Test
  void queryThatSpansMovedSlicesIsRedirected() throws IOException {
    begin(1);
    grow();
    OneGroup first = split.groups.getFirst();
    assertThat(first.ask(new ReadOrder(Kind.EVENTS, 0, Wanted.ALL))).isInstanceOf(Moved.class);
    assertThat(first.ask(ReadEntities.FIRST)).isInstanceOf(Moved.class);
  }

  @Test
  void leaderWithOldSettingsCompletesAStartedSplit() throws IOException {
    begin(1);
    var ofTheUpperHalf = new ReadHighest(IDS.getLast());
    new Splitter(split, 0, 2, Splitting.PARCEL_BYTES).begin();
    split.settle();
    assertThat(split.groups.getFirst().ask(ofTheUpperHalf)).isInstanceOf(Highest.class);
    split.lead(1);
    assertThat(split.groups.get(1).ask(ofTheUpperHalf)).isEqualTo(whole.ask(ofTheUpperHalf));
  }

  /** The new group's own record can be missing, if its nodes stop right after the split. */
  @Test
  void layoutOfTheOldGroupNamesTheNewOneFromTheStartOfTheSplit() throws IOException {
    begin(1);
    OneGroup first = split.groups.getFirst();
    assertThat(first.layout().voters(1)).isEmpty();
    new Splitter(split, 0, 2, Splitting.PARCEL_BYTES).begin();
    split.settle();
    assertThat(first.layout().voters(1)).as("while it copies").isPresent();
    split.lead(2);
    first.saveAndRestart();
    assertThat(first.layout().voters(1)).as("afterwards").isPresent();
  }

  /** The cursor names a persistence id, which must not outlive its erasure. */
  @Test
  void checkpointDropsTheCursorOfACompletedSplit() throws IOException {
    begin(1);
    grow();
    var receivers = split.groups.subList(1, split.groups.size());
    assertThat(receivers).anyMatch(SplitTest::hasCursor);
    receivers.forEach(it -> it.change(Journal.AdvancePosition.CHECKPOINT));
    assertThat(receivers).noneMatch(SplitTest::hasCursor);
  }

  private static boolean hasCursor(OneGroup group) {
    var standing = (Standing) group.ask(new ReadStanding());
    return standing.taking().orElseThrow().next().key().length > 0;
  }
}
