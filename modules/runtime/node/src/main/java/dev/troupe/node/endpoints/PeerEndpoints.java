package dev.troupe.node.endpoints;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.management.endpoints.LocalActor;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.Heartbeat.PeerView;
import dev.troupe.membership.heartbeat.Heartbeat.View;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoint that shows the health of this node's peers. */
public final class PeerEndpoints {

  record ViewBody(
      String node,
      long incarnation,
      int patience,
      long sleptMs,
      long peakBeats,
      List<PeerBody> peers) {}

  record PeerBody(
      String peer,
      String level,
      long sinceMs,
      double phi,
      int misses,
      long incarnation,
      @JsonInclude Optional<Double> roundTripMs,
      @JsonInclude Optional<String> role,
      @JsonInclude Optional<String> version,
      long sleptMs) {}

  static final List<Endpoint<PeerEndpoints>> ENDPOINTS =
      List.of(Endpoint.get(ViewBody.class, "/peers", (peers, params) -> peers.answer()));

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final LocalActor<Heartbeat.Command> heartbeat;

  PeerEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    String off = node.id() + " monitors no peers: troupe.heartbeat.nodes names no nodes";
    this.heartbeat =
        new ActorClient(system, node, TIMEOUT)
            .local(Heartbeat.KEY, "the heartbeat")
            .runningIf(settings.beats(), 404, off);
  }

  /**
   * Returns 200 with the view, 404 if heartbeats are disabled, or 503 if the actor is not ready.
   */
  public CompletionStage<Response> answer() {
    return heartbeat.query(Heartbeat.GetView::new).thenApply(it -> answer(it));
  }

  private static Response answer(View view) {
    return Response.ok(
        new ViewBody(
            view.node().name(),
            view.incarnation(),
            view.patience(),
            view.slept().toMillis(),
            view.peakBeats(),
            view.peers().stream().map(PeerEndpoints::peer).toList()));
  }

  private static PeerBody peer(PeerView peer) {
    var standing = peer.standing();
    return new PeerBody(
        peer.peer().name(),
        standing.level().name().toLowerCase(Locale.ROOT),
        standing.since().toMillis(),
        Math.round(standing.phi() * 100) / 100.0,
        standing.misses(),
        peer.incarnation(),
        peer.roundTrip().map(time -> Math.round(time.toNanos() / 1e4) / 100.0),
        peer.metadata().map(Heartbeat.Metadata::role),
        peer.metadata().map(Heartbeat.Metadata::version),
        peer.slept().toMillis());
  }
}
