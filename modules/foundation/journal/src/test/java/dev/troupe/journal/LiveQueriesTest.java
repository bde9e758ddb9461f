package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.LiveQueries.Awaited;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.Selection;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.storage.FaultyStorage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.dispatch.Futures;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.Promise;

class LiveQueriesTest {

  private static final Selection OF_A = new Selection("a"::equals, Optional.empty());

  private final LiveQueries live = new LiveQueries();
  private JournalStore store;

  @BeforeEach
  void open() throws IOException {
    store =
        JournalStore.open(
            new FaultyStorage(), StoreSettings.defaults(), () -> 0, poisoned -> {}, warning -> {});
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void write(String id, long number) throws IOException {
    store.write(new JournalRecord.Write(id, number, List.of(new byte[1])));
    store.commit();
    live.tell(store);
  }

  private Promise<Void> await(Awaited awaited) {
    Promise<Void> there = Futures.promise();
    live.add(awaited, there, store);
    return there;
  }

  @Test
  void queryIsNotifiedOnlyOfMatchingWrites() throws IOException {
    var ofId = await(new Awaited.OfId("a", 0));
    var ofAll = await(new Awaited.OfAll(OF_A, 0));
    var newId = await(new Awaited.NewId(1));
    write("b", 1);
    assertThat(List.of(ofId, ofAll, newId)).noneMatch(Promise::isCompleted);
    write("a", 1);
    assertThat(List.of(ofId, ofAll, newId)).allMatch(Promise::isCompleted);
  }

  /** The write arrives between a query's last read and its wait. */
  @Test
  void writeBeforeTheWaitNotifiesImmediately() throws IOException {
    write("a", 1);
    assertThat(await(new Awaited.OfId("a", 0)).isCompleted()).isTrue();
    assertThat(await(new Awaited.OfAll(OF_A, 0)).isCompleted()).isTrue();
    assertThat(await(new Awaited.NewId(0)).isCompleted()).isTrue();
    assertThat(await(new Awaited.OfId("a", 1)).isCompleted()).isFalse();
  }

  @Test
  void journalFailureFailsWaitingQueries() {
    var there = await(new Awaited.OfId("a", 0));
    live.fail(new IOException("full"));
    assertThat(there.future().value().get().isFailure()).isTrue();
  }

  /** Each HTTP request may start a live query, so cancelled ones must not accumulate. */
  @Test
  void cancelledQueriesAreRemoved() {
    for (int i = 0; i < 10_000; i++) {
      await(new Awaited.OfId("a", 0)).trySuccess(null);
      await(new Awaited.OfAll(OF_A, 0)).trySuccess(null);
    }
    assertThat(live.waiting()).isLessThan(5000);
  }
}
