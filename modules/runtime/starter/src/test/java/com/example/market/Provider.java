package com.example.market;

import static java.time.Duration.ofMillis;

import dev.troupe.core.extension.RejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The servers of a payment provider. Requests queue for a limited number of workers, which go on
 * when a client disconnects or dies. A known idempotency key gets the first request's response,
 * whatever the new request asks for.
 */
final class Provider {
  private record Request(String key, Supplier<String> operation) {}

  private final Run run;
  private final RandomGenerator random;
  private final int capacity;
  private final int usualMaxMillis;
  private final Map<String, CompletableFuture<String>> responses = new TreeMap<>();
  private final Queue<Request> queue = new ArrayDeque<>();
  private final List<String> inProgress = new ArrayList<>();
  private final Queue<Duration> stalls = new ArrayDeque<>();
  private Optional<Duration> pivotLatency = Optional.empty();

  Provider(Run run) {
    this.run = run;
    random = run.swarm.random("provider");
    capacity = run.has(Feature.LARGE_BURST) ? 24 : run.swarm.pick("capacity", 8, 24);
    usualMaxMillis = run.swarm.pick("usual latency", 100, 2_000, 8_000);
  }

  /** Gives one of the next requests this latency. */
  void stall(Duration latency) {
    stalls.add(latency);
  }

  /** Gives all further requests of pivots this latency. */
  void stallPivots(Duration latency) {
    pivotLatency = Optional.of(latency);
  }

  /** Returns the keys of the requests that the workers have. */
  List<String> inProgress() {
    return List.copyOf(inProgress);
  }

  /** Returns the response, which arrives in a step of the client unless that has exited. */
  CompletableFuture<String> send(Instance client, String key, Supplier<String> operation) {
    return send(client, key, operation, 6);
  }

  /** With {@link Feature#PROVIDER_ERRORS}, one in {@code requestsPerError} requests fails. */
  CompletableFuture<String> send(
      Instance client, String key, Supplier<String> operation, int requestsPerError) {
    var reply = new CompletableFuture<String>();
    if (run.has(Feature.PROVIDER_ERRORS) && random.nextInt(requestsPerError) == 0) {
      if (random.nextBoolean()) {
        accept(key, operation); // It takes effect before or after the error.
      }
      var error = new IOException("502 Bad Gateway");
      run.sim.after(
          usualLatency(), () -> respond(client, reply, CompletableFuture.failedStage(error)));
    } else {
      respond(client, reply, accept(key, operation));
    }
    return reply;
  }

  private static void respond(
      Instance client, CompletableFuture<String> reply, CompletionStage<String> response) {
    response.whenComplete(
        (value, failure) -> {
          if (client.isRunning()) {
            client
                .node()
                .call(
                    "provider",
                    system -> {
                      if (failure == null) {
                        reply.complete(value);
                      } else {
                        reply.completeExceptionally(failure);
                      }
                    });
          }
        });
  }

  private CompletionStage<String> accept(String key, Supplier<String> operation) {
    if (!responses.containsKey(key)) {
      responses.put(key, new CompletableFuture<>());
      queue.add(new Request(key, operation));
      startNext();
    }
    return responses.get(key);
  }

  private void startNext() {
    if (inProgress.size() == capacity) {
      run.sim.reached("a queue at the provider");
    } else if (!queue.isEmpty()) {
      Request request = queue.remove();
      inProgress.add(request.key());
      boolean isStalled = !stalls.isEmpty() && random.nextInt(10) == 0;
      Duration latency =
          pivotLatency
              .filter(_ -> request.key().contains(Payments.PIVOT))
              .orElseGet(() -> isStalled ? stalls.remove() : usualLatency());
      run.sim.after(latency, () -> finish(request));
    }
  }

  private void finish(Request request) {
    var response = responses.get(request.key());
    try {
      response.complete(request.operation().get());
    } catch (RejectedException declined) {
      response.completeExceptionally(declined);
    }
    inProgress.remove(request.key());
    startNext();
  }

  /** From 1 ms up, each order of magnitude is equally likely. */
  Duration usualLatency() {
    return ofMillis((long) StrictMath.pow(usualMaxMillis, random.nextDouble()));
  }
}
