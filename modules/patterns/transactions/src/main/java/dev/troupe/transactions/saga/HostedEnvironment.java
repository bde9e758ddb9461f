package dev.troupe.transactions.saga;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.Pause;
import java.util.Optional;

/** The environment of a shard of the {@code Transactions} extension. */
record HostedEnvironment(SagaHost host, SagaSettings settings) implements ShardEnvironment {

  private static final PerSystem<String> INCARNATION =
      new PerSystem<>(
          it -> Long.toHexString(Troupe.get(it).node().random("saga-incarnation").nextLong()));

  @Override
  public Receiver receiverOf(Request request) {
    if (!host.id().equals(settings.homes().get(request.participant()))) {
      return Receiver.EXTERNAL_PARTICIPANT;
    } else if (host.calls().serves(request.participant())) {
      return Receiver.LOCAL_CALL;
    }
    return host.placement().hadRemoteInstance(actorOf(request))
        ? Receiver.REMOTE_SERVICE
        : Receiver.HOSTED_PARTICIPANT;
  }

  @Override
  public Optional<Setback> obstacleTo(Request request) {
    Receiver receiver = receiverOf(request);
    if (isShuttingDown()) {
      return passing("its node is shutting down");
    } else if (receiver == Receiver.EXTERNAL_PARTICIPANT) {
      return Optional.empty();
    } else if (host.placement().isMoving(actorOf(request))) {
      return passing("'%s' is moving to another node".formatted(request.participant()));
    } else if (!host.placement().isLocated(actorOf(request))) {
      return Optional.of(absent(request));
    }
    // A service would have acknowledged the message, so it was lost.
    return receiver == Receiver.REMOTE_SERVICE
        ? passing(request.describeTimeout())
        : Optional.empty();
  }

  private static Optional<Setback> passing(String reason) {
    return Optional.of(new Setback(Setback.Kind.DRAINING, reason));
  }

  static Setback absent(Request request) {
    return new Setback(
        Setback.Kind.NOT_DEPLOYED,
        "no node runs the participant '%s'".formatted(request.participant()));
  }

  /** Returns whether the request goes to a name that no node has started. */
  boolean lacksReceiver(Request request) {
    return switch (receiverOf(request)) {
      case LOCAL_CALL, EXTERNAL_PARTICIPANT -> false;
      case REMOTE_SERVICE, HOSTED_PARTICIPANT -> !host.placement().isStarted(actorOf(request));
    };
  }

  @Override
  public boolean isShuttingDown() {
    return host.placement().isDraining();
  }

  @Override
  public boolean isPausedCopy() {
    return Pause.of(host.placement().system()).isOn(Pause.Reason.COPY);
  }

  @Override
  public String incarnation() {
    return INCARNATION.in(host.placement().system());
  }

  @Override
  public boolean shareShard(RequestKey saga, RequestKey other) {
    return host.partitions().layout().stream()
        .allMatch(it -> SagaOrchestrator.shard(saga, it) == SagaOrchestrator.shard(other, it));
  }

  @Override
  public boolean hasLevel5() {
    return host.partitions().hasLevel5();
  }

  static String actorOf(Request request) {
    return Participant.key(request.participant()).name();
  }
}
