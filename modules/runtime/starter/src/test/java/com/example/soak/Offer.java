package com.example.soak;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Starts that were made at a fixed rate, without waiting for replies and without retries.
 *
 * @param time how long it really took to make the calls
 * @param replies by the order's number
 */
record Offer(Duration time, Map<Integer, Reply> replies) {
  enum Reply {
    ACCEPTED,
    REJECTED,
    UNKNOWN
  }

  /** Runs inside a node, because an HTTP request would cost more than the rejection of a start. */
  static Offer make(int first, int count, int perSecond, IntFunction<CompletionStage<?>> start) {
    var calls = new ArrayList<CompletableFuture<?>>();
    long began = System.nanoTime();
    for (int i = 0; i < count; i++) {
      LockSupport.parkNanos(began + i * 1_000_000_000L / perSecond - System.nanoTime());
      calls.add(start.apply(first + i).toCompletableFuture());
    }
    Duration time = Duration.ofNanos(System.nanoTime() - began);

    var replies = new TreeMap<Integer, Reply>();
    for (int i = 0; i < count; i++) {
      replies.put(first + i, await(calls.get(i)));
    }
    return new Offer(time, replies);
  }

  private static Reply await(CompletableFuture<?> call) {
    try {
      call.join();
      return Reply.ACCEPTED;
    } catch (CompletionException e) {
      return switch (e.getCause()) {
        case UnavailableException it -> Reply.REJECTED;
        case OutcomeUnknownException it -> Reply.UNKNOWN;
        case null, default -> throw e;
      };
    }
  }

  String encode() {
    return replies.entrySet().stream()
        .map(it -> it.getKey() + " " + it.getValue())
        .collect(Collectors.joining(" ", time + " ", ""));
  }

  static Offer decode(String text) {
    String[] words = text.split(" ", -1);
    var replies = new TreeMap<Integer, Reply>();
    for (int i = 1; i < words.length; i += 2) {
      replies.put(Integer.parseInt(words[i]), Reply.valueOf(words[i + 1]));
    }
    return new Offer(Duration.parse(words[0]), replies);
  }

  /** Adds what another node has offered at the same time. */
  Offer plus(Offer other) {
    var both = new TreeMap<>(replies);
    both.putAll(other.replies);
    return new Offer(time.compareTo(other.time) > 0 ? time : other.time, both);
  }

  List<Integer> orders(Reply reply) {
    return replies.keySet().stream().filter(it -> replies.get(it) == reply).toList();
  }

  double perSecond() {
    return replies.size() * 1e9 / (double) time.toNanos();
  }

  @Override
  public String toString() {
    return "%d offered in %d ms, %d accepted, %d rejected, %d unknown"
        .formatted(
            replies.size(),
            time.toMillis(),
            orders(Reply.ACCEPTED).size(),
            orders(Reply.REJECTED).size(),
            orders(Reply.UNKNOWN).size());
  }
}
