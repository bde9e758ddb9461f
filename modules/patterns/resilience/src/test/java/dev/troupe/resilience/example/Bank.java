package dev.troupe.resilience.example;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.resilience.Dependency;
import dev.troupe.resilience.HttpCall;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.LateMessages;
import dev.troupe.resilience.deadline.Timed;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A bank, as those see it who pay by it. */
final class Bank {

  record Charge(int cents, Deadline deadline, ActorRef<String> replyTo) implements Timed, Wire {}

  private final ActorSystem<?> system;
  private final Dependency bank;

  Bank(ActorSystem<?> system) {
    this.system = system;
    this.bank = Resilience.get(system).dependency("bank");
  }

  CompletionStage<String> balance(Supplier<CompletionStage<String>> client) {
    return Resilience.get(system).call("bank", Duration.ofSeconds(10), deadline -> client.get());
  }

  /** Continues the caller's deadline, or starts one where the request enters the system. */
  Deadline deadlineOf(HttpHeaders headers) {
    return headers
        .firstValue(Deadline.HEADER)
        .map(value -> Deadline.parse(system, value))
        .orElseGet(() -> Deadline.in(system, Duration.ofSeconds(10)));
  }

  CompletionStage<String> pay(ActorRef<Charge> account, int cents, Deadline deadline) {
    return bank.ask(deadline, account, (left, replyTo) -> new Charge(cents, left, replyTo));
  }

  CompletionStage<HttpResponse<String>> rates(HttpClient client, URI uri, Deadline deadline) {
    var request = HttpRequest.newBuilder(uri).build();
    return bank.call(deadline, HttpCall.of(system, client, request, BodyHandlers.ofString()));
  }

  /** Drops charges whose deadline has passed. */
  static Behavior<Charge> account(NodeContext node) {
    return LateMessages.dropped(
        node,
        Charge.class,
        Behaviors.receiveMessage(
            charge -> {
              charge.replyTo().tell("charged " + charge.cents());
              return Behaviors.same();
            }));
  }
}
