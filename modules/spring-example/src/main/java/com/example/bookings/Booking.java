package com.example.bookings;

/** The data of one saga. */
public record Booking(String id, int seats) {
  private static final long CENTS_PER_SEAT = 2_500;

  long cents() {
    return seats * CENTS_PER_SEAT;
  }
}
