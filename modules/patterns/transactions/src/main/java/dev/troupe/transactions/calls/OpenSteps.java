package dev.troupe.transactions.calls;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.calls.CallProtocol.Wanted;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Asks all members, including this one, which steps they are still calling. Only they know that.
 */
@API(status = API.Status.INTERNAL)
public final class OpenSteps {
  private OpenSteps() {}

  /**
   * Returns those of a saga's steps that have an open call, or a success that is not stored yet. If
   * a member does not reply, that may be any of them.
   */
  public static CompletionStage<List<String>> among(
      ActorSystem<?> system, RequestKey saga, List<String> steps) {
    if (steps.isEmpty()) {
      return CompletableFuture.completedStage(steps);
    }
    // Each key is named after its step, and stands for a request that follows all real ones.
    var wanted =
        steps.stream()
            .map(it -> new Wanted(new RequestKey(it, Long.MAX_VALUE), saga + "/" + it))
            .toList();
    return new OtherTrackers(system, system.ignoreRef(), List::of)
        .queryAll(wanted)
        .thenApply(
            result ->
                result.silent().isEmpty()
                    ? result.replies().stream().flatMap(OpenSteps::named).toList()
                    : steps);
  }

  private static Stream<String> named(CallProtocol.QueryReply reply) {
    return Stream.concat(
            reply.calls().stream().map(CallProtocol.Found::request),
            reply.successes().stream().map(CallProtocol.Earlier::request))
        .map(RequestKey::client);
  }
}
