package dev.troupe.pekko;

import java.lang.reflect.Field;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.DeadlineFailureDetector;
import org.apache.pekko.remote.DefaultFailureDetectorRegistry;
import org.apache.pekko.remote.FailureDetector;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import org.apiguardian.api.API;
import scala.Option;

/** Reads when Pekko's failure detector last got a response to a heartbeat. */
@API(status = API.Status.INTERNAL)
public final class ClusterHeartbeats {

  private ClusterHeartbeats() {}

  /**
   * Returns a timestamp that changes with each response of the member. It is empty if this node
   * does not monitor that member, or if the failure detector or its fields are unknown.
   */
  public static OptionalLong latestResponse(Cluster cluster, Address member) {
    try {
      return cluster.failureDetector() instanceof DefaultFailureDetectorRegistry<Address> registry
          ? timestamp(registry.failureDetector(member).getOrElse(() -> null))
          : OptionalLong.empty();
    } catch (ReflectiveOperationException | LinkageError | RuntimeException otherPekkoVersion) {
      return OptionalLong.empty();
    }
  }

  private static OptionalLong timestamp(FailureDetector detector)
      throws ReflectiveOperationException {
    if (detector instanceof DeadlineFailureDetector) {
      return OptionalLong.of(
          (Long) read(DeadlineFailureDetector.class, "heartbeatTimestamp", detector));
    }
    if (detector instanceof PhiAccrualFailureDetector) {
      var state = (AtomicReference<?>) read(PhiAccrualFailureDetector.class, "state", detector);
      Object current = state.get();
      var timestamp = (Option<?>) read(current.getClass(), "timestamp", current);
      return timestamp.isEmpty() ? OptionalLong.empty() : OptionalLong.of((Long) timestamp.get());
    }
    return OptionalLong.empty();
  }

  private static Object read(Class<?> type, String name, Object instance)
      throws ReflectiveOperationException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(instance);
  }
}
