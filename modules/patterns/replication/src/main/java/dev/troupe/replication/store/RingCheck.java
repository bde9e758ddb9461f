package dev.troupe.replication.store;

import com.typesafe.config.Config;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid$;
import org.apiguardian.api.API;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps a node out of a cluster whose fixed ring has other nodes. It would look keys up on other
 * replicas, so its quorums would miss acknowledged writes. Lists without a common node belong to
 * separate stores, or to a node without one.
 */
@API(status = API.Status.INTERNAL)
public final class RingCheck extends JoinConfigCompatChecker {
  private static final String NODES = "troupe.store.nodes";
  private static final String RING = "troupe.store.ring";

  @Override
  public Seq<String> requiredKeys() {
    return seq(NODES, RING);
  }

  @Override
  public ConfigValidation check(Config theirs, Config own) {
    SortedSet<String> there = fixedNodes(theirs);
    SortedSet<String> here = fixedNodes(own);
    return there.equals(here) || Collections.disjoint(there, here)
        ? Valid$.MODULE$
        : new Invalid(
            seq(
                "%s is %s on this node, and %s on the other. The store's nodes cannot change, so give every node the list with which the store's data was written. A new node that has first started with a wrong list needs empty folders"
                    .formatted(NODES, here, there)));
  }

  private static SortedSet<String> fixedNodes(Config config) {
    boolean isFixed =
        config.hasPath(NODES) && config.hasPath(RING) && config.getString(RING).equals("fixed");
    return new TreeSet<>(isFixed ? config.getStringList(NODES) : List.of());
  }

  private static Seq<String> seq(String... texts) {
    return CollectionConverters.asScala(List.of(texts)).toList();
  }
}
