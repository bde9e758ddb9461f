package dev.troupe.node;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.replication.partition.Agreement;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Keeps the store's ring in the keys of the group {@code coordination}. */
final class AgreedRing implements Agreement {

  private final ActorSystem<?> system;
  private final CompletionStage<Coordination> coordination;

  AgreedRing(ActorSystem<?> system) {
    this.system = system;
    this.coordination = Coordination.of(system);
  }

  @Override
  public void watch(Consumer<SortedMap<String, String>> listener) {
    coordination.thenAccept(
        group ->
            system.systemActorOf(
                Behaviors.supervise(Watcher.all(group, StoreRole.RING, listener))
                    .onFailure(SupervisorStrategy.restart()),
                "ring-watcher",
                Props.empty()));
  }

  @Override
  public void write(Map<String, Optional<String>> expected, Map<String, String> texts) {
    var conditions =
        expected.entrySet().stream()
            .map(
                entry ->
                    entry
                        .getValue()
                        .map(text -> Condition.value(StoreRole.RING + entry.getKey(), text))
                        .orElseGet(() -> Condition.absent(StoreRole.RING + entry.getKey())))
            .toList();
    var operations =
        texts.entrySet().stream()
            .map(entry -> Operation.put(StoreRole.RING + entry.getKey(), entry.getValue()))
            .toList();
    coordination.thenAccept(group -> group.ask(new Key.Write(0, conditions, operations)));
  }
}
