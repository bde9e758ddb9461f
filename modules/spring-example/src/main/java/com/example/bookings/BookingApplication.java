package com.example.bookings;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Starts the service, and defines its saga. */
@SpringBootApplication
public class BookingApplication {
  static final Signal<Boolean> CONFIRMED = new Signal<>("confirmed", Boolean.class);

  public static void main(String[] args) {
    SpringApplication.run(BookingApplication.class, args);
  }

  @Bean
  Sagas<Booking> bookings(Transactions transactions, BookingStore store, Cards cards) {
    var flow = new SagaFlow<>("booking", 1, Booking.class);
    flow.step("hold", it -> store.hold(it.idempotencyKey(), it.data()))
        .reversedBy((it, none) -> store.release(it.idempotencyKey(), it.data()));
    flow.await(CONFIRMED, Duration.ofDays(7)).leavingNothing();
    flow.step("charge", it -> cards.charge(it.idempotencyKey(), it.data().cents())).asPivot();
    flow.step("sell", it -> store.sell(it.idempotencyKey(), it.data()));
    return transactions.sagas(flow);
  }
}
