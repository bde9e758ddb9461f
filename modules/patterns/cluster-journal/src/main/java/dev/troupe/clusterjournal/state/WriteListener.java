package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal.Kind;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Observes the items that a replica adds to its {@link PositionIndex}. It must not block or throw.
 */
@API(status = API.Status.INTERNAL)
@FunctionalInterface
public interface WriteListener {

  /**
   * Called while the committed entry is applied.
   *
   * @param number the sequence number or revision
   */
  void written(Kind kind, long position, String id, long number, List<String> tags);
}
