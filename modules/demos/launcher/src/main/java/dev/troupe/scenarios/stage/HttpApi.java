package dev.troupe.scenarios.stage;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.troupe.harness.world.World;
import dev.troupe.resilience.Guard;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Calls a node over HTTP, as a real client does.
 *
 * @param addresses the base address of each node's API
 */
record HttpApi(World world, Function<String, URI> addresses, HttpClient client) implements NodeApi {

  @Override
  public void ask(String node, Question question, Consumer<Reply> then) {
    BodyPublisher body =
        question
            .body()
            .map(json -> BodyPublishers.ofString(json.toString()))
            .orElseGet(BodyPublishers::noBody);
    var request =
        HttpRequest.newBuilder(addresses.apply(node).resolve(question.path()))
            .timeout(question.timeout())
            .method(question.method(), body)
            .build();
    client
        .sendAsync(request, BodyHandlers.ofString())
        .handle(HttpApi::reply)
        .thenAccept(reply -> world.post(() -> then.accept(reply)));
  }

  private static Reply reply(HttpResponse<String> response, Throwable failure) {
    if (failure != null) {
      Throwable cause = Guard.cause(failure);
      String reason = cause.getClass().getSimpleName() + ": " + cause.getMessage();
      boolean unsent =
          cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
      return unsent ? new Reply.NotSent(reason) : new Reply.Lost(reason);
    }
    try {
      return new Reply.Answered(response.statusCode(), JSON.readTree(response.body()));
    } catch (JsonProcessingException e) {
      return new Reply.Lost("the reply is not JSON: " + response.body());
    }
  }
}
