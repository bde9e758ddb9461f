package dev.troupe.races;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.Nobody$;
import org.apache.pekko.actor.typed.internal.adapter.ActorRefAdapter;

/** An actor reference that only records its messages. */
public final class FakeRef<M> extends ActorRefAdapter<M> {

  private final Queue<M> received = new ConcurrentLinkedQueue<>();

  public FakeRef() {
    super(Nobody$.MODULE$);
  }

  @Override
  public void tell(M message) {
    received.add(message);
  }

  public List<M> received() {
    return List.copyOf(received);
  }
}
