package com.example.bookings;

import dev.troupe.transactions.jdbc.SqlInbox;
import java.sql.Connection;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** Each method commits its idempotency key together with its rows, so a retry changes nothing. */
@Repository
@Transactional(rollbackFor = Exception.class)
class BookingStore {
  private static final SqlInbox INBOX = new SqlInbox("bookings");

  private final JdbcTemplate jdbc;

  BookingStore(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  void hold(String key, Booking booking) {
    if (isNew(key)) {
      jdbc.update("INSERT INTO booking VALUES (?, ?, 'held')", booking.id(), booking.seats());
      jdbc.update("INSERT INTO booking_history VALUES (?, 'held')", booking.id());
    }
  }

  void release(String key, Booking booking) {
    if (isNew(key)) {
      change(booking, "released");
    }
  }

  void sell(String key, Booking booking) {
    if (isNew(key)) {
      change(booking, "sold");
    }
  }

  private void change(Booking booking, String state) {
    jdbc.update("UPDATE booking SET state = ? WHERE id = ?", state, booking.id());
    jdbc.update("INSERT INTO booking_history VALUES (?, ?)", booking.id(), state);
  }

  private boolean isNew(String key) {
    return jdbc.execute((Connection connection) -> INBOX.add(connection, key));
  }
}
