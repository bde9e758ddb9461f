package dev.troupe.node.endpoints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.BodyLimit;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The endpoints that one handler serves.
 *
 * @param limit the size limit of request bodies
 */
public record EndpointGroup<H>(
    List<Endpoint<H>> endpoints, Function<EndpointSettings, BodyLimit> limit, Factory<H> factory) {

  /** Creates a node's handler. */
  public interface Factory<H> {
    H create(ActorSystem<?> system, NodeContext node, EndpointSettings settings);
  }

  /** Returns a group whose request bodies carry no user data. */
  public static <H> EndpointGroup<H> small(List<Endpoint<H>> endpoints, Factory<H> factory) {
    return new EndpointGroup<>(endpoints, settings -> BodyLimit.SMALL, factory);
  }

  Endpoints addTo(
      Endpoints table, ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    return table.with(endpoints, factory.create(system, node, settings), limit.apply(settings));
  }
}
