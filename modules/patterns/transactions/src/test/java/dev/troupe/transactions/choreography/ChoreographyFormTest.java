package dev.troupe.transactions.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.StoredForms;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.choreography.Participation.Noted;
import dev.troupe.transactions.choreography.Participation.PendingRequest;
import dev.troupe.transactions.choreography.SagaView.Heard;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.SagaStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stored and published events of earlier versions stay readable. */
class ChoreographyFormTest {

  private static final RequestKey SAGA = new RequestKey("ada", 7);
  private static final DomainEvent EVENT =
      new DomainEvent(SAGA, "declined", Facts.of("cents", 300), "no money", 1_000, 0, 0, List.of());

  @Test
  void readsVersion1() {
    var begun = new PendingRequest(5, SAGA, "release", Facts.of("item", "rope"), "", "");
    var history = new SagaHistory(SAGA, List.of(EVENT), List.of("release"));
    List<Object> expected =
        List.of(
            new Noted(EVENT, 4, List.of(begun), 0, "", false),
            new Participation.Snapshot(5, List.of(history), List.of(begun)),
            new Heard(EVENT, 0, ""),
            new SagaView.Snapshot(List.of(history), List.of(), false));
    assertThat(StoredForms.read(getClass(), "version-1.txt", expected)).isEqualTo(expected);
  }

  @Test
  void readsVersion2() {
    List<Object> expected =
        List.of(
            new Noted(EVENT, 4, List.of(), EVENT.lane(), "", false),
            new Heard(EVENT, EVENT.lane(), ""));
    assertThat(StoredForms.read(getClass(), "version-2.txt", expected)).isEqualTo(expected);
  }

  @Test
  void readsVersion3() {
    var event = new DomainEvent(SAGA, "declined", Facts.NONE, "no money", 1_000, 2, -77, List.of());
    var begun = new PendingRequest(5, SAGA, "charge", Facts.NONE, "00ff", "no card");
    var end = new SagaView.Finished(SAGA, SagaStatus.ABANDONED, "ann: refunded by hand");
    List<Object> expected =
        List.of(
            new Noted(event, 4, List.of(begun), 17, "00ff", true),
            new Participation.CaughtUp(SAGA, List.of(begun), false),
            new Heard(event, 17, "00ff"),
            end,
            new SagaView.Snapshot(
                List.of(new SagaHistory(SAGA, List.of(event), List.of())), List.of(end), true));
    assertThat(StoredForms.read(getClass(), "version-3.txt", expected)).isEqualTo(expected);
  }

  /** Running sagas store it, and would be parked if it changed. */
  @Test
  void checksumIsStable() {
    assertThat(ChoreographedShop.ORDER.checksum()).isEqualTo(1084768945);
  }

  @Test
  void publishedJsonIsStable() {
    String told =
        "{\"saga\":{\"client\":\"ada\",\"sequence\":7},\"what\":\"declined\",\"facts\":{\"entries\":{\"cents\":\"300\"}},\"why\":\"no money\",\"at\":1000}";
    assertThat(EVENT.json()).isEqualTo(told);
    assertThat(DomainEvent.parse(told.replace("\"at\"", "\"more\":1,\"at\""))).hasValue(EVENT);
    assertThat(DomainEvent.parse("{")).isEmpty();
  }
}
