package dev.troupe.node;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.replication.partition.Agreement;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Keeps the store's ring in the keys of the group {@code coordination}. */
record AgreedRing(ActorSystem<?> system) implements Agreement {

  @Override
  public void watch(Consumer<SortedMap<String, String>> listener) {
    Coordination.of(system)
        .thenAccept(
            group ->
                system.systemActorOf(
                    Behaviors.supervise(Watcher.all(group, StoreRole.RING, listener))
                        .onFailure(SupervisorStrategy.restart()),
                    "ring-watcher",
                    Props.empty()));
  }

  @Override
  public void write(Map<String, Optional<String>> expected, Map<String, String> texts) {
    var conditions = new ArrayList<Condition>();
    expected.forEach((key, text) -> conditions.add(condition(StoreRole.RING + key, text)));
    var operations = new ArrayList<Operation>();
    texts.forEach((key, text) -> operations.add(Operation.put(StoreRole.RING + key, text)));
    Coordination.of(system)
        .thenAccept(group -> group.ask(new Key.Write(0, conditions, operations)));
  }

  private static Condition condition(String key, Optional<String> expected) {
    return expected.isPresent() ? Condition.value(key, expected.get()) : Condition.absent(key);
  }
}
