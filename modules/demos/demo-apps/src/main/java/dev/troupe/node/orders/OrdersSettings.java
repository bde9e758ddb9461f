package dev.troupe.node.orders;

import com.typesafe.config.Config;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.transactions.saga.SagaHomes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of {@code troupe.orders}; {@code reference.conf} explains each.
 *
 * @param lists the lists of owner nodes, oldest first; an empty list if the cluster has no shop
 * @param deadline the time after which an order that is not being shipped is compensated
 * @param retry the retry policy of every step
 * @param timeout of one attempt
 * @param choreographed whether orders use a choreography instead of an orchestrator
 */
public record OrdersSettings(
    List<List<NodeId>> lists,
    Duration deadline,
    RetryPolicy retry,
    Duration timeout,
    boolean choreographed) {

  private static final String PATH = "troupe.orders.";

  public OrdersSettings {
    lists = List.copyOf(lists);
  }

  /** Returns all nodes that may own orders. */
  public List<NodeId> owners() {
    return lists.stream().flatMap(List::stream).distinct().toList();
  }

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static OrdersSettings from(Config config) {
    var keys = new Keys(config);
    var millisecond = Duration.ofMillis(1);
    Duration first = keys.duration(PATH + "retry.wait-duration", millisecond);
    return new OrdersSettings(
        lists(keys),
        keys.duration(PATH + "deadline", millisecond),
        new RetryPolicy(
            keys.integer(PATH + "retry.max-attempts", 1, 1_000),
            first,
            keys.number(PATH + "retry.exponential-backoff-multiplier", 1, 100),
            keys.duration(PATH + "retry.exponential-max-wait-duration", first),
            RetryPolicy.DEFAULT.jitter()),
        keys.duration(PATH + "retry.timeout", millisecond),
        keys.flag(PATH + "choreographed"));
  }

  private static List<List<NodeId>> lists(Keys keys) {
    String key = PATH + "former-owners";
    var now = owners(keys, PATH + "owners", keys.texts(PATH + "owners"));
    if (!(keys.config().getAnyRef(key) instanceof List<?> former)
        || !former.stream().allMatch(it -> it instanceof List<?> list && !list.isEmpty())) {
      throw keys.refuse(key, "give a list of lists of nodes, as [[node-1], [node-1, node-2]]");
    }
    if (!former.isEmpty() && (now.isEmpty() || keys.flag(PATH + "choreographed"))) {
      throw keys.refuse(key, "only an orchestrated shop can have former owners: use []");
    }
    var before = former.stream().map(list -> owners(keys, key, (List<?>) list));
    return Stream.concat(before, Stream.of(now)).toList();
  }

  private static List<NodeId> owners(Keys keys, String key, List<?> names) {
    try {
      var owners = names.stream().map(String::valueOf).map(NodeId::new).toList();
      if (owners.stream().distinct().count() == owners.size()) {
        return owners;
      }
    } catch (IllegalArgumentException e) {
      throw keys.refuse(key, e.getMessage());
    }
    throw keys.refuse(key, "name each node once");
  }

  /**
   * Returns the node that receives all commands for an order, and forwards those that are not its
   * own.
   *
   * @throws IllegalStateException if no owner node is configured
   */
  public NodeId owner(RequestKey order) {
    if (lists.getLast().isEmpty()) {
      throw new IllegalStateException(PATH + "owners names no node: this cluster takes no orders");
    }
    return new SagaHomes(lists).first(order);
  }
}
