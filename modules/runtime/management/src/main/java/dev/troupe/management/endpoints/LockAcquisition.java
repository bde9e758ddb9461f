package dev.troupe.management.endpoints;

import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.CoordinationBodies.Claim;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One {@code PUT /locks/NAME}: acquires the lock, or waits in its queue for a limited time. */
final class LockAcquisition {

  /** Long enough to learn whether a ticket has been served already. */
  private static final Duration MIN_WAIT = Duration.ofMillis(200);

  private final CoordinationClient group;
  private final RequestParams params;
  private final Lock.Acquire acquire;
  private final Duration wait;
  private final long givenTicket;
  private final boolean staysInQueue;

  /**
   * Reads the request.
   *
   * @throws BadRequest if a parameter is invalid
   */
  LockAcquisition(CoordinationClient group, RequestParams params, Claim form) {
    this.group = group;
    this.params = params;
    wait = params.duration("wait", Duration.ZERO);
    if (wait.compareTo(group.timeout()) > 0) {
      throw new BadRequest(
          "wait: at most %d s (troupe.coordination.timeout). To wait longer, use stay=true and repeat the request with the ticket"
              .formatted(group.timeout().toSeconds()));
    }
    givenTicket = params.number("ticket", 1, Long.MAX_VALUE, 0);
    staysInQueue = params.flag("stay", givenTicket > 0);
    acquire =
        new Lock.Acquire(
            params.part("name"),
            form.lease(),
            form.note(),
            (int) params.number("permits", 1, 1_000_000, 1),
            wait.isPositive() || staysInQueue,
            params.duration("delay", Duration.ZERO).toMillis());
  }

  CompletionStage<Response> run() {
    Change<?> command = params.flag("reentrant", true) ? acquire : new Requests.Hold(acquire);
    return givenTicket > 0
        ? awaitTurn(givenTicket)
        : group
            .outcome(CoordinationClient.keyed(params, command), group.timeout())
            .thenCompose(this::awaitIfQueued);
  }

  private CompletionStage<Response> awaitIfQueued(Outcome<?> outcome) {
    return outcome instanceof Answered<?>(Lock.Queued queued)
        ? awaitTurn(queued.ticket())
        : CompletableFuture.completedFuture(CoordinationClient.response(outcome));
  }

  private CompletionStage<Response> awaitTurn(long ticket) {
    Duration within = Collections.max(List.of(wait, MIN_WAIT));
    return group
        .outcome(new Lock.AwaitTurn(acquire.name(), ticket), within)
        .thenCompose(
            turn ->
                switch (turn) {
                  case NotDone<Lock.Reply> timedOut when staysInQueue ->
                      CompletableFuture.completedFuture(
                          Response.of(
                              409,
                              "ticket",
                              ticket,
                              "error",
                              "the lock is still held by another lease"));
                  case NotDone<Lock.Reply> timedOut -> leaveQueue(ticket);
                  case Answered<Lock.Reply>(Lock.Acquired acquired) when givenTicket > 0 ->
                      confirmOwner(acquired);
                  default -> CompletableFuture.completedFuture(CoordinationClient.response(turn));
                });
  }

  /**
   * A retry of this request shares its ticket, and may have reported the lock as acquired by now.
   * So a release is only the fallback for a group that is being upgraded.
   */
  private CompletionStage<Response> leaveQueue(long ticket) {
    return group
        .outcome(new Requests.Withdraw(acquire.name(), acquire.lease(), ticket), group.timeout())
        .thenCompose(
            outcome ->
                outcome instanceof Refused
                    ? group
                        .outcome(new Lock.Release(acquire.name(), acquire.lease()), group.timeout())
                        .thenApply(LockAcquisition::afterLeaving)
                    : CompletableFuture.completedFuture(afterLeaving(outcome)));
  }

  /** Without a reply, the lease may still be queued, or hold the lock. */
  private static Response afterLeaving(Outcome<?> outcome) {
    return switch (outcome) {
      case Answered<?>(Lock.Acquired served) -> CoordinationClient.response(outcome);
      case Answered<?> left ->
          Response.error(
              409, "the lock is still held by another lease: this lease has left the queue");
      default -> CoordinationClient.response(new Unknown<>("the lease could not leave the queue"));
    };
  }

  /** The ticket came from the client, so it may be another lease's. */
  private CompletionStage<Response> confirmOwner(Lock.Acquired acquired) {
    return group
        .outcome(new Lock.Look(acquire.name()), group.timeout())
        .thenApply(
            outcome -> {
              if (!(outcome instanceof Answered<Lock.View>(Lock.View view))) {
                return CoordinationClient.response(outcome);
              }
              return view.holders().stream()
                      .anyMatch(
                          it -> it.token() == acquired.token() && it.lease() != acquire.lease())
                  ? Response.error(
                      409,
                      "ticket %d does not belong to lease %d: use the ticket that this lease was given"
                          .formatted(givenTicket, acquire.lease()))
                  : CoordinationClient.response(new Answered<>(acquired));
            });
  }
}
