package dev.troupe.replication.store;

import com.typesafe.config.Config;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
 * Keeps a node out of a cluster whose fixed ring differs from its own. It would look keys up on
 * other replicas, so its quorums would miss acknowledged writes. Lists without a common node belong
 * to separate stores, or to a node without one.
 */
@API(status = API.Status.INTERNAL)
public final class RingCheck extends JoinConfigCompatChecker {
  private static final String NODES = "troupe.store.nodes";
  private static final String RING = "troupe.store.ring";
  private static final String PARTITIONS = "troupe.store.partitions";
  private static final String FACTOR = "troupe.store.replication-factor";
  private static final String FORMER_FACTOR = "troupe.store.copies";
  private static final String DEFAULT_FACTOR = "3";

  @Override
  public Seq<String> requiredKeys() {
    return seq(NODES, RING, PARTITIONS, FACTOR, FORMER_FACTOR);
  }

  @Override
  public ConfigValidation check(Config theirs, Config own) {
    SortedSet<String> there = fixedNodes(theirs);
    SortedSet<String> here = fixedNodes(own);
    if (Collections.disjoint(there, here)) {
      return Valid$.MODULE$;
    }
    return difference(NODES, here.toString(), there.toString())
        .or(() -> difference(PARTITIONS, text(own, PARTITIONS), text(theirs, PARTITIONS)))
        .or(() -> difference(FACTOR, factor(own), factor(theirs)))
        .<ConfigValidation>map(it -> new Invalid(seq(it)))
        .orElse(Valid$.MODULE$);
  }

  private static Optional<String> difference(String key, String here, String there) {
    return here.equals(there)
        ? Optional.empty()
        : Optional.of(
            "%s is %s on this node, and %s on the other. It cannot change, so give every node the value with which the store's data was written. A new node that has first started with a wrong value needs empty folders"
                .formatted(key, here, there));
  }

  /** The settings of another node lack their origins, so only its value shows which name is set. */
  private static String factor(Config config) {
    boolean usesFormerName =
        config.hasPath(FORMER_FACTOR) && !text(config, FORMER_FACTOR).equals(DEFAULT_FACTOR);
    return text(config, usesFormerName ? FORMER_FACTOR : FACTOR);
  }

  private static String text(Config config, String key) {
    return config.hasPath(key) ? config.getString(key) : "not set";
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
