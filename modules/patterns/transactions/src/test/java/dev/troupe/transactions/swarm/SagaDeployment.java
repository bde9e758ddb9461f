package dev.troupe.transactions.swarm;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.UserCode;
import dev.troupe.transactions.choreography.Choreography;
import dev.troupe.transactions.choreography.Ensemble;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Retry;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The application code of the servers. An order reserves, then charges; release 2 of the
 * application also mails a receipt. Owners run on n1 and n2, the participants on n2 and n3.
 */
@SuppressWarnings("deprecation") // Retry must keep working
final class SagaDeployment {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  final boolean choreographed;

  /** Whether release 2 changes the definition without giving it a new version. */
  final boolean editedInPlace;

  final List<NodeId> owners;
  final Services services;
  private final Duration oddDeadline;
  private final Duration oddTimeout;

  SagaDeployment(Swarm swarm, boolean choreographed) {
    this.choreographed = choreographed;
    this.editedInPlace = !swarm.enabled("new-version", 0.6);
    this.owners =
        swarm.enabled("two-owners")
            ? List.of(new NodeId("n1"), new NodeId("n2"))
            : List.of(new NodeId("n1"));
    this.services = new Services(swarm.input("reasons"));
    var input = swarm.input("durations");
    this.oddDeadline = input.duration().plusNanos(1);
    this.oddTimeout = input.duration().plusNanos(1);
  }

  NodeId owner(RequestKey saga) {
    return owners.get(Math.floorMod(saga.hashCode(), owners.size()));
  }

  void start(NodeContext node, ActorContext<?> context) {
    var config = context.getSystem().settings().config();
    var settings = SagaSettings.from(config);
    boolean isSecondRelease = config.getInt("app.release") > 1;
    var code = UserCode.of(node);
    Function<Known, Facts> request = known -> code.call(known::facts);
    Ensemble ensemble = choreographed ? ensemble(settings, request, isSecondRelease) : null;
    if (owners.contains(node.id())) {
      Behavior<?> owner =
          choreographed
              ? ensemble.home(node)
              : SagaOrchestrator.create(node, settings, definitions(request, isSecondRelease));
      context.watch(context.spawn(code.supervised(owner), "sagas"));
    }
    for (String name : settings.homes().keySet()) {
      if (settings.home(name).equals(node.id())) {
        node.discovery().announce(Participant.key(name), context.spawn(service(), name));
        if (choreographed) {
          var events = code.supervised(ensemble.participant(node, name));
          context.watch(context.spawn(events, name + "-events"));
        }
      }
    }
  }

  private Behavior<Perform> service() {
    return Behaviors.receiveMessage(
        perform -> {
          services.perform(perform);
          return Behaviors.same();
        });
  }

  private Ensemble ensemble(
      SagaSettings settings, Function<Known, Facts> request, boolean isSecondRelease) {
    var first =
        Choreography.named("order", "placed")
            .when("placed")
            .then("stock", "reserve", request, "reserved", "sold-out")
            .when("reserved")
            .then("payments", "charge", request, "charged", "declined")
            .when("declined")
            .undo("reserve", "unreserve", "released");
    if (!isSecondRelease) {
      return new Ensemble(first, settings, this::owner, TIMEOUT);
    }
    var second = first.when("charged").then("mail", "mail", Known::facts, "mailed", "unmailed");
    return editedInPlace
        ? new Ensemble(second, settings, this::owner, TIMEOUT)
        : new Ensemble(second.version(2), settings, this::owner, TIMEOUT).withVersions(first);
  }

  private Definitions definitions(Function<Known, Facts> request, boolean isSecondRelease) {
    var all = new ArrayList<SagaDefinition>();
    if (!isSecondRelease || !editedInPlace) {
      all.add(order("order", 1, request, Duration.ofSeconds(20), TIMEOUT).build());
    }
    if (isSecondRelease) {
      all.add(
          order("order", editedInPlace ? 1 : 2, request, Duration.ofSeconds(20), TIMEOUT)
              .step(Step.of("mail", "mail", "mail", request))
              .build());
    }
    all.add(order("odd", 1, request, oddDeadline, oddTimeout).build());
    all.add(
        SagaDefinition.named("loan", 1)
            .deadline(Duration.ofDays(30))
            .step(
                Step.of("approve", "payments", "approve", Known::facts)
                    .retried(Retry.untilDeadline(Duration.ofHours(1)))
                    .leavingNothing())
            .build());
    return Definitions.of(all.toArray(SagaDefinition[]::new));
  }

  private static SagaDefinition.Builder order(
      String name,
      int version,
      Function<Known, Facts> request,
      Duration deadline,
      Duration timeout) {
    return SagaDefinition.named(name, version)
        .deadline(deadline)
        .step(
            Step.of("reserve", "stock", "reserve", request)
                .retried(Retry.of(5, timeout))
                .undoneBy("unreserve", request, Retry.of(3, TIMEOUT)))
        .pivot(Step.of("charge", "payments", "charge", request).retried(Retry.of(3, TIMEOUT)));
  }
}
