package dev.troupe.resilience.example;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.HttpCall;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.waitinglist.Reply;
import dev.troupe.resilience.waitinglist.RequestId;
import dev.troupe.resilience.waitinglist.RequestWaitingList;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The examples of the manual's pages on single guards. */
record Clients(ActorSystem<?> system) {

  CompletionStage<HttpResponse<String>> charge(HttpClient client, URI bank, String key) {
    var request =
        HttpRequest.newBuilder(bank)
            .header("Idempotency-Key", key) // the same in every attempt
            .POST(BodyPublishers.ofString("cents=900"))
            .build();
    var call = HttpCall.of(system, client, request, BodyHandlers.ofString());
    return Resilience.get(system).call("bank", Duration.ofSeconds(10), call);
  }

  List<String> recommendations(Supplier<List<String>> blockingClient) {
    var breaker = Resilience.get(system).dependency("recommendations").circuitBreaker();
    try {
      return breaker.executeSupplier(blockingClient);
    } catch (CallNotPermittedException open) {
      return List.of(); // the page works without them
    }
  }

  String report(Supplier<CompletionStage<String>> client)
      throws ExecutionException, InterruptedException {
    var report = Resilience.get(system).call("reports", Duration.ofSeconds(30), it -> client.get());
    try {
      return report.toCompletableFuture().get();
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof UnavailableException) {
        return "Reports are busy. Try again later.";
      }
      throw failure;
    }
  }

  record Quote(RequestId request, int cents) implements Reply, Wire {}

  record Price(RequestId request, String what, ActorRef<Quote> replyTo) implements Wire {}

  /** Returns a function that asks the shop for a price, with at most 1,000 pending requests. */
  static Function<String, CompletionStage<Quote>> prices(
      ActorContext<?> context, ActorRef<Price> shop) {
    var system = context.getSystem();
    var waiting = new RequestWaitingList<Quote>("shop", 1000, system, Troupe.get(system).node());
    var replyTo = context.spawn(waiting.receiver(), "quotes");
    return item ->
        waiting.ask(
            Deadline.in(system, Duration.ofSeconds(10)),
            id -> shop.tell(new Price(id, item, replyTo)));
  }
}
