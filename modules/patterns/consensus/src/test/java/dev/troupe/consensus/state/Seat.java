package dev.troupe.consensus.state;

import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import java.util.Optional;

/** A protocol to test with: seats that are reserved for a while. */
final class Seat {

  private Seat() {}

  /**
   * @param request unique
   */
  record Reserve(String seat, String request, long millis) implements Change<Reserved> {}

  /**
   * @param until in the group's time; 0: it was taken
   */
  record Reserved(long until) {}

  record Find(String seat) implements Ask<Found> {}

  record Found(Optional<String> request) {}

  /** Waits until a seat is free after this number of reservations. */
  record AwaitFree(String seat, long reservations) implements Awaited<Free> {
    @Override
    public String topic() {
      return seat;
    }
  }

  record Free(long reservations) {}
}
