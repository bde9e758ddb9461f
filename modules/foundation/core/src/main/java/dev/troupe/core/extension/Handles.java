package dev.troupe.core.extension;

import dev.troupe.core.actor.PerSystem;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The sagas, workers, outboxes and views that this node has started, for operators. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Handles {

  private static final PerSystem<Map<String, SortedMap<String, Object>>> BY_TYPE =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  private Handles() {}

  /** Registers a handle in place of any other of its class and name, and returns it. */
  public static <T> T register(ActorSystem<?> system, String name, T handle) {
    of(system, handle.getClass()).put(name, handle);
    return handle;
  }

  /** Removes a handle, unless another has replaced it. */
  public static void remove(ActorSystem<?> system, String name, Object handle) {
    of(system, handle.getClass()).remove(name, handle);
  }

  /** Returns a live view of the handles of a class, by name. */
  @SuppressWarnings("unchecked") // register files each handle under its class
  public static <T> SortedMap<String, T> all(ActorSystem<?> system, Class<? super T> type) {
    return Collections.unmodifiableSortedMap((SortedMap<String, T>) of(system, type));
  }

  private static SortedMap<String, Object> of(ActorSystem<?> system, Class<?> type) {
    return BY_TYPE.in(system).computeIfAbsent(type.getName(), any -> new ConcurrentSkipListMap<>());
  }
}
