package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/** The delivery of the {@code Transactions} extension, which reaches every kind of receiver. */
final class HostedDelivery implements Delivery {
  private final SagaHost host;
  private final ExternalDelivery external;
  private final Consumer<Input> shard;

  /** Completing one of these drops the copies of its message that the placement has buffered. */
  private final Map<RequestKey, CompletableFuture<Done>> withdrawals = new LinkedHashMap<>();

  HostedDelivery(SagaHost host, ExternalDelivery external, Consumer<Input> shard) {
    this.host = host;
    this.external = external;
    this.shard = shard;
  }

  @Override
  public void send(Receiver receiver, StepCalls.Invocation invocation) {
    RequestKey key = invocation.request().key();
    switch (receiver) {
      case LOCAL_CALL -> {
        dropBuffered(key); // The service may have started here since the last attempt.
        host.calls()
            .start(
                invocation, it -> shard.accept(new Input.Outcome(key, it, host.calls()::discard)));
      }
      case REMOTE_SERVICE, HOSTED_PARTICIPANT ->
          host.placement()
              .request(
                  HostedEnvironment.actorOf(invocation.request()),
                  external.message(invocation, dataOf(invocation)),
                  withdrawals.computeIfAbsent(key, any -> new CompletableFuture<>()));
      case EXTERNAL_PARTICIPANT -> external.send(receiver, invocation);
    }
  }

  private Facts dataOf(StepCalls.Invocation invocation) {
    Facts data = StartTime.addTo(invocation.request().facts(), invocation.saga());
    return invocation.isFirst() ? SagaSize.withIfSpace(data, StepCalls.FIRST, "") : data;
  }

  @Override
  public void withdraw(RequestKey request) {
    if (!dropBuffered(request)) {
      host.calls().withdraw(request);
    }
  }

  private boolean dropBuffered(RequestKey request) {
    var withdrawal = withdrawals.remove(request);
    return withdrawal != null && withdrawal.complete(Done.done());
  }
}
