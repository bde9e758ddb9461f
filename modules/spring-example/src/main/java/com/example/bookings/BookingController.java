package com.example.bookings;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.util.concurrent.CompletionStage;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/bookings/{id}")
class BookingController {
  private final Sagas<Booking> bookings;

  BookingController(Sagas<Booking> bookings) {
    this.bookings = bookings;
  }

  /** It has no transaction. The saga's first step writes the row, so no row lacks its saga. */
  @PutMapping
  CompletionStage<ResponseEntity<Void>> book(@PathVariable String id, @RequestParam int seats) {
    if (seats < 1) {
      throw new RejectedException("Book at least one seat");
    }
    return bookings
        .start(id, new Booking(id, seats))
        .thenApply(done -> ResponseEntity.accepted().build());
  }

  @PutMapping("/confirmation")
  CompletionStage<Signal.Delivery> confirm(@PathVariable String id) {
    return bookings.signal(id, BookingApplication.CONFIRMED, true);
  }

  @GetMapping
  CompletionStage<ResponseEntity<SagaStatus>> status(@PathVariable String id) {
    return bookings.find(id).thenApply(saga -> ResponseEntity.of(saga.map(it -> it.status())));
  }

  /** After 503, the client repeats the request. The booking's id makes that safe. */
  @ExceptionHandler
  ResponseEntity<String> failed(TroupeException failure) {
    int status = failure instanceof RejectedException ? 422 : 503;
    return ResponseEntity.status(status).body(failure.getMessage());
  }
}
