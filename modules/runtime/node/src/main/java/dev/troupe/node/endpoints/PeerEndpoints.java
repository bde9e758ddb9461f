package dev.troupe.node.endpoints;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.PeerView;
import dev.troupe.membership.heartbeat.Heartbeat.View;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoint that shows the health of this node's peers. */
public final class PeerEndpoints {

  static final List<Endpoint<PeerEndpoints>> ENDPOINTS =
      List.of(Endpoint.get("/peers", (peers, params) -> peers.answer()));

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final NodeId self;
  private final Peers<Heartbeat.Command> peers;
  private final boolean beats;

  /**
   * @param system this node's actor system
   * @param beats whether heartbeats are enabled ({@code troupe.heartbeat.nodes} is not empty)
   */
  public PeerEndpoints(ActorSystem<?> system, NodeContext node, boolean beats) {
    this.system = system;
    this.self = node.id();
    this.peers = node.discovery().peers(Heartbeat.KEY);
    this.beats = beats;
    if (beats) {
      peers.find(self); // start discovery now, for the first request
    }
  }

  /**
   * Returns 200 with the view, 404 if heartbeats are disabled, or 503 if the actor is not ready.
   */
  public CompletionStage<Response> answer() {
    if (!beats) {
      return CompletableFuture.completedFuture(
          Response.error(404, self + " monitors no peers: troupe.heartbeat.nodes names no nodes"));
    }
    return peers
        .find(self)
        .<CompletionStage<Response>>map(
            keeper ->
                Asks.get(system)
                    .ask(keeper, Heartbeat.GetView::new, TIMEOUT)
                    .handle((view, none) -> view == null ? busy() : answer(view)))
        .orElseGet(() -> CompletableFuture.completedFuture(busy()));
  }

  private static Response busy() {
    return Response.error(503, "the heartbeat did not answer in time; ask again");
  }

  private static Response answer(View view) {
    return Response.of(
        200,
        "node",
        view.node().name(),
        "incarnation",
        view.incarnation(),
        "patience",
        view.patience(),
        "slept_ms",
        view.slept().toMillis(),
        "peak_beats",
        view.peakBeats(),
        "peers",
        view.peers().stream().map(PeerEndpoints::peer).toList());
  }

  private static Map<String, Object> peer(PeerView peer) {
    var standing = peer.standing();
    return Response.object(
        "peer",
        peer.peer().name(),
        "level",
        standing.level().name().toLowerCase(Locale.ROOT),
        "since_ms",
        standing.since().toMillis(),
        "phi",
        Math.round(standing.phi() * 100) / 100.0,
        "misses",
        standing.misses(),
        "incarnation",
        peer.incarnation(),
        "round_trip_ms",
        peer.roundTrip().map(time -> Math.round(time.toNanos() / 1e4) / 100.0),
        "role",
        peer.metadata().map(Heartbeat.Metadata::role),
        "version",
        peer.metadata().map(Heartbeat.Metadata::version),
        "slept_ms",
        peer.slept().toMillis());
  }
}
