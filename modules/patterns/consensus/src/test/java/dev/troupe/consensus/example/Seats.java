package dev.troupe.consensus.example;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.consensus.extension.RecordMachine.Command;
import dev.troupe.consensus.extension.RecordMachine.Query;
import dev.troupe.consensus.extension.RecordMachine.Result;
import dev.troupe.core.extension.RejectedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** A replicated state machine that never sells more seats than there are. */
final class Seats {

  private Seats() {}

  record Flight(int free) {}

  record Book(int seats) implements Command<Flight, Integer> {
    public Result<Flight, Integer> applyTo(Flight flight) {
      int left = flight.free() - seats;
      if (left < 0) {
        throw new RejectedException("only " + flight.free() + " seats are free");
      }
      return new Result<>(new Flight(left), left); // the next state, and the reply
    }
  }

  record Free() implements Query<Flight, Integer> {
    public Integer answer(Flight flight) {
      return flight.free();
    }
  }

  static CompletionStage<Integer> bookTwo(ActorSystem<?> system) {
    var consensus = Consensus.get(system);
    var flight = consensus.stateMachine("flight", new Flight(5), Book.class, Free.class);
    return flight.submit(new Book(2)).thenCompose(left -> flight.query(new Free()));
  }

  /** Works on any node. If its outcome is unknown, call it again with the same id. */
  static CompletionStage<Integer> bookOne(RecordMachine<Flight> flight, String bookingId) {
    return flight
        .submit(bookingId, new Book(1)) // completes when a majority has it on disk
        .thenCompose(left -> flight.query(new Free())); // sees every acknowledged booking
  }

  /** Submits all bookings before the first has completed, so that they can share commits. */
  static CompletionStage<Void> bookAll(RecordMachine<Flight> flight, List<Book> bookings) {
    return CompletableFuture.allOf(
        bookings.stream()
            .map(booking -> flight.submit(booking).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }
}
