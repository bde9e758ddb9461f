package dev.troupe.consensus.extension;

import dev.troupe.core.admission.Admission;
import dev.troupe.core.extension.StoppedNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The application's calls of one kind to a group, such as its enqueues. Each kind has its own
 * {@link Admission}, so that only the kind that overloads the group is shed. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class GroupCalls {

  private final ActorSystem<?> system;
  private final Admission admission;
  private final Duration timeout;

  GroupCalls(ActorSystem<?> system, String group, Duration timeout, int maxOpen) {
    this.system = system;
    this.admission = new Admission(system, "group " + group, open -> open >= maxOpen);
    this.timeout = timeout;
  }

  /** Like {@link Stages#cancellable}, but under overload it may fail without running the code. */
  public <T> CompletionStage<T> run(Function<CompletableFuture<?>, CompletionStage<T>> code) {
    return Stages.cancellable(
        call -> StoppedNode.guard(system, () -> admission.run(timeout, () -> code.apply(call))));
  }
}
