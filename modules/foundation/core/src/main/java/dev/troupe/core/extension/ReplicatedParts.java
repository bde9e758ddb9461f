package dev.troupe.core.extension;

import dev.troupe.core.actor.PerSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The replicated parts on this node that the cluster journal does not operate. Each describes
 * itself here, and the journal's status combines the descriptions of all nodes. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class ReplicatedParts {
  private static final PerSystem<ReplicatedParts> INSTANCE =
      new PerSystem<>(system -> new ReplicatedParts());

  /**
   * One node's view of a part. It is sent to other nodes, so its fields must keep their names.
   *
   * @param name as in a sentence, such as "the store"
   * @param replicaSets the sets of nodes of which each needs a majority
   * @param discovered those nodes whose part this node has discovered
   * @param obstacle why this node does not count towards a majority yet, such as "is recovering"
   * @param problems what else is degraded on this node, each with its remedy
   * @param ifLost what to do about a node that is permanently gone, as a sentence
   * @param inBackup whether a backup of the journal contains the part's data
   * @param layout the settings that must be equal on all nodes, as text; empty if there are none
   */
  public record Part(
      String name,
      List<List<String>> replicaSets,
      List<String> discovered,
      Optional<String> obstacle,
      List<String> problems,
      String ifLost,
      boolean inBackup,
      Optional<String> layout) {}

  private final Map<String, Supplier<CompletionStage<Part>>> sources =
      new ConcurrentSkipListMap<>();

  private ReplicatedParts() {}

  public static ReplicatedParts of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /**
   * Adds a part.
   *
   * @param source called on any thread. It must not fail, and must complete well within the second
   *     for which the status waits for a node
   * @return removes the part
   */
  public Runnable register(String name, Supplier<CompletionStage<Part>> source) {
    sources.put(name, source);
    return () -> sources.remove(name, source);
  }

  public CompletionStage<List<Part>> list() {
    var parts = sources.values().stream().map(it -> it.get().toCompletableFuture()).toList();
    return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
        .thenApply(all -> parts.stream().map(CompletableFuture::join).toList());
  }
}
