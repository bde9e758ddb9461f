package com.example.bookings;

import static com.example.bookings.BookingApplication.CONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.spring.TroupeTestNode;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** These tests share one context, and so one node. Each uses an id of its own. */
@SpringBootTest
class BookingTest {
  @Autowired TroupeTestNode troupe;
  @Autowired Sagas<Booking> bookings;
  @Autowired JdbcTemplate jdbc;
  @MockitoBean Cards cards;

  @Test
  void unconfirmedBookingIsReleasedAfterAWeek() {
    troupe.await(bookings.start("ada", new Booking("ada", 2)));

    troupe.skip(Duration.ofDays(6));
    assertThat(state("ada")).isEqualTo("held");
    troupe.skip(Duration.ofDays(1));

    assertThat(state("ada")).isEqualTo("released");
    verifyNoInteractions(cards);
  }

  @Test
  void confirmedBookingIsChargedAndSold() {
    troupe.await(bookings.start("bob", new Booking("bob", 2)));
    troupe.await(bookings.signal("bob", CONFIRMED, true));

    troupe.awaitStatus(bookings, "bob", SagaStatus.COMPLETED);
    assertThat(state("bob")).isEqualTo("sold");
    verify(cards).charge(any(), eq(5_000L));
  }

  @Test
  void declinedCardReleasesTheSeats() {
    doThrow(new RejectedException("declined")).when(cards).charge(any(), anyLong());

    troupe.await(bookings.start("cy", new Booking("cy", 2)));
    troupe.await(bookings.signal("cy", CONFIRMED, true));

    troupe.awaitStatus(bookings, "cy", SagaStatus.COMPENSATED);
    assertThat(state("cy")).isEqualTo("released");
  }

  @Test
  void retriedStepChangesNothing(@Autowired BookingStore store) {
    store.hold("the same key", new Booking("di", 2));
    store.hold("the same key", new Booking("di", 2));

    assertThat(jdbc.queryForList("SELECT * FROM booking_history WHERE booking = 'di'")).hasSize(1);
  }

  private String state(String id) {
    return jdbc.queryForObject("SELECT state FROM booking WHERE id = ?", String.class, id);
  }
}
