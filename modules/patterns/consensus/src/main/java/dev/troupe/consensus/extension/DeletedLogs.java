package dev.troupe.consensus.extension;

import dev.troupe.consensus.replicatedlog.Incarnation;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.pekko.PluginAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;

/** Erases this node's logs and snapshots of deleted groups, again after each start. Thread-safe. */
final class DeletedLogs {

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

  private record Attempt() {}

  private final ActorSystem<?> system;
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Set<String> erased = new ConcurrentSkipListSet<>();

  DeletedLogs(ActorSystem<?> system) {
    this.system = system;
  }

  /** Returns how many incarnations of the group are erased, or being erased. */
  synchronized int count(String group) {
    return counts.getOrDefault(group, 0);
  }

  List<String> erased() {
    return List.copyOf(erased);
  }

  synchronized void eraseBefore(Incarnation current) {
    for (int number = count(current.group()); number < current.number(); number++) {
      var former = new Incarnation(current.group(), number);
      counts.put(current.group(), number + 1);
      Actors.start(system, "troupe-erase-" + former.id(), eraser(former));
    }
  }

  private Behavior<Object> eraser(Incarnation former) {
    return Behaviors.setup(
        context -> {
          String id = former.persistenceId(Troupe.get(system).node().id().name()).id();
          var ids = RaftGroup.PLUGINS;
          var plugins = PluginAccess.of(context, id, ids.journal(), ids.snapshots());
          context.setReceiveTimeout(RETRY_INTERVAL, new Attempt());
          context.getSelf().tell(new Attempt());
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case Attempt() -> plugins.deleteEvents(Long.MAX_VALUE);
                  case DeleteMessagesSuccess done -> plugins.deleteSnapshots(0, Long.MAX_VALUE);
                  case DeleteSnapshotsSuccess done -> {
                    erased.add(former.id());
                    return Behaviors.stopped();
                  }
                  default ->
                      context
                          .getLog()
                          .warn(
                              "Erasing the deleted group {} failed, and is retried: {}",
                              former.group(),
                              message);
                }
                return Behaviors.same();
              });
        });
  }
}
