package dev.troupe.scenarios.application;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.Troupe;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.live.StartedActors;
import dev.troupe.node.Roles;
import dev.troupe.workload.Definition;
import dev.troupe.workload.NodeExits;
import dev.troupe.workload.Reply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;

/** The application on one node, with the launcher's instruments. Both worlds start it this way. */
final class ApplicationHost {
  /** The path of the endpoint that runs an operation, up to the operation's name. */
  static final String CALLS = "/workload/calls/";

  /**
   * @param argument as JSON
   */
  record CallBody(String argument) {}

  record ReplyBody(String kind, String value) {}

  private static final String HANDLE = "workload";
  private static final BodyLimit LIMIT =
      BodyLimit.ofTexts(1 << 20, "the argument of an operation has at most 1 MiB");

  private static final List<Endpoint<ActorSystem<?>>> ENDPOINTS =
      List.of(
          Endpoint.post(
              ReplyBody.class,
              CALLS + "{operation}",
              CallBody.class,
              (system, params, body) -> call(system, params.part("operation"), body)),
          Endpoint.get(
              BackgroundWork.Survey.class, BackgroundWork.PATH, (system, params) -> work(system)),
          Endpoint.get(
              RunningActors.Listing.class, "/workload/actors", (system, params) -> actors(system)));

  private final Definition.Started started;
  private final RunningActors actors;
  private volatile boolean hasJoined;

  private ApplicationHost(Definition.Started started, RunningActors actors) {
    this.started = started;
    this.actors = actors;
  }

  /** Starts the application, and returns the behavior of its guardian. */
  static Behavior<Void> start(Definition<?> workload, ActorContext<Void> guardian)
      throws Exception {
    ActorSystem<?> system = guardian.getSystem();
    NodeExits.report(system);
    var host = new ApplicationHost(workload.start(guardian), RunningActors.start(system));
    Handles.register(system, HANDLE, host);
    Cluster.get(system)
        .registerOnMemberUp(
            () -> {
              host.hasJoined = true;
              // The gossip actor registers itself, which it may not have done before.
              StartedActors.of(system).find(Gossip.KEY).ifPresent(it -> traceGossip(system, it));
            });
    return Behaviors.empty();
  }

  private static void traceGossip(ActorSystem<?> system, ActorRef<Gossip.Command> gossip) {
    Roles.follow(
        gossip,
        Troupe.get(system).node(),
        new Troupe.Parent() {
          @Override
          public <M> ActorRef<M> spawn(Behavior<M> behavior, String name) {
            return system.systemActorOf(
                Actors.resuming(behavior), "troupe-launcher-" + name, Props.empty());
          }
        });
  }

  static Endpoints addEndpoints(ActorSystem<?> system, Endpoints table) {
    return table.with(ENDPOINTS, system, LIMIT);
  }

  private static Optional<ApplicationHost> in(ActorSystem<?> system) {
    return Optional.ofNullable(
        Handles.<ApplicationHost>all(system, ApplicationHost.class).get(HANDLE));
  }

  /** A load balancer would send no request to a node that has not joined its cluster. */
  private static CompletionStage<Response> call(
      ActorSystem<?> system, String operation, CallBody body) {
    return in(system)
        .filter(it -> it.hasJoined)
        .map(it -> it.started.call(operation, body.argument()))
        .orElseGet(() -> completedFuture(new Reply(Reply.Kind.NOT_SENT, "the node is starting")))
        .thenApply(it -> Response.ok(new ReplyBody(it.kind().name(), it.value())));
  }

  private static CompletionStage<Response> work(ActorSystem<?> system) {
    if (in(system).filter(it -> it.hasJoined).isEmpty()) {
      throw new RequestFailed(503, "the node is starting");
    }
    return BackgroundWork.survey(system).thenApply(Response::ok);
  }

  private static CompletionStage<Response> actors(ActorSystem<?> system) {
    var host = in(system).orElseThrow(() -> new RequestFailed(503, "the node is starting"));
    return completedFuture(Response.ok(host.actors.latest()));
  }
}
