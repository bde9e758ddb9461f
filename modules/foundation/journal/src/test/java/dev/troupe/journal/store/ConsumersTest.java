package dev.troupe.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.storage.FaultyStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An actor deletes its events, and a view has not seen them yet. */
class ConsumersTest {

  private static final StoreSettings SETTINGS =
      new StoreSettings(LogSettings.defaults().withSegmentBytes(4096), 1500, 0.6)
          .withConsumerLag(100_000);

  private final List<String> warnings = new ArrayList<>();
  private FaultyStorage storage = new FaultyStorage();
  private JournalStore store = open();

  private JournalStore open() {
    try {
      return JournalStore.open(storage, SETTINGS, () -> 0, poisoned -> {}, warnings::add);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** With all earlier events of the same actor deleted. */
  private void write(long first, long last) throws IOException {
    for (long number = first; number <= last; number++) {
      store.write(new JournalRecord.Write("a", number, List.of(new byte[200])));
      store.deleteTo("a", number - 1);
      store.commit();
      store.maintain();
    }
  }

  private Page all() {
    return store.page(0, new Selection(id -> true, Optional.empty()), 10_000);
  }

  @Test
  void deletedEventsAreRetainedUntilTheyAreSeen() throws IOException {
    store.seen("view", 0);
    write(1, 100);
    assertThat(all().places()).hasSize(100);
    store.seen("view", all().places().get(49).position());
    write(101, 150);
    assertThat(all().places()).hasSizeBetween(100, 101);
    store.forget("view");
    write(151, 200);
    assertThat(all().places()).hasSizeLessThan(20);
  }

  @Test
  void consumersSurviveACrash() throws IOException {
    store.seen("view", 0);
    storage = storage.crash(FaultyStorage.random(1));
    store = open();
    write(1, 100);
    assertThat(all().places()).hasSize(100);
  }

  /** The consumer has seen only the first of three events of an atomic write. */
  @Test
  void partlySeenAtomicWriteIsRetained() throws IOException {
    store.write(new JournalRecord.Write("b", 1, List.of(new byte[1], new byte[1], new byte[1])));
    store.commit();
    store.seen("view", all().places().getFirst().position());
    store.deleteTo("b", 3);
    write(1, 20);
    assertThat(all().places()).hasSize(21);
  }

  /** The journal has acknowledged their deletion to the actor. */
  @Test
  void retainedEventsAreNotReplayed() throws IOException {
    store.seen("view", 0);
    write(1, 10);
    assertThat(store.addresses("a", 1, 99, 99)).hasSize(1);
    storage = storage.crash(FaultyStorage.random(1));
    store = open();
    assertThat(store.addresses("a", 1, 99, 99)).hasSize(1);
    assertThat(all().places()).hasSize(10);
  }

  @Test
  void newConsumerOfALongJournalIsNotCutOff() throws IOException {
    write(1, 1000);
    store.seen("new", 0);
    write(1001, 1100);
    store.seen("new", 1);
    assertThat(warnings).isEmpty();
  }

  @Test
  void laggingConsumerIsCutOffWithAnError() throws IOException {
    store.seen("slow", 0);
    store.seen("quick", 0);
    for (int i = 0; i < 10; i++) {
      write(100 * i + 1, 100 * i + 100);
      store.seen("quick", all().newest());
    }
    assertThat(warnings).singleElement().asString().contains("consumer slow was too far behind");
    assertThat(all().places()).hasSizeLessThan(200);
    assertThatThrownBy(() -> store.seen("slow", all().newest()))
        .isInstanceOf(ConsumerCutOffException.class)
        .hasMessageContaining("rebuild its view");
    store.forget("slow");
    assertThatCode(() -> store.seen("slow", all().newest())).doesNotThrowAnyException();
  }

  @Test
  void damagedConsumerFileReleasesNoEvents() throws IOException {
    store.seen("view", 0);
    write(1, 10);
    store.close();
    byte[] damaged = storage.content("consumers");
    damaged[damaged.length - 1] ^= 1;
    storage.put("consumers", damaged);
    assertThatThrownBy(
            () -> JournalStore.open(storage, SETTINGS, () -> 0, poisoned -> {}, warnings::add))
        .hasMessageContaining("consumers")
        .hasMessageContaining("delete it");
  }
}
