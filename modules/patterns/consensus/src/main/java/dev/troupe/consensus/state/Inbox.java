package dev.troupe.consensus.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * Passes the application's calls to a {@link StateClient}, in order. All of them take only one
 * place in its mailbox, so renewals and the group's replies do not wait behind a flood.
 * Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Inbox {
  /** The maximum number of changes of each {@link QueueClass} that wait in the client. */
  public static final int MAX_WAITING = Backlog.CAPACITY;

  private final ActorRef<StateClient.Message> client;
  private final Deque<StateClient.Call<?>> calls = new ArrayDeque<>();

  public Inbox(ActorRef<StateClient.Message> client) {
    this.client = client;
  }

  public synchronized void add(StateClient.Call<?> call) {
    calls.add(call);
    if (calls.size() == 1) {
      client.tell(new StateClient.CallsWaiting(this));
    }
  }

  /** Removes the oldest calls. The rest go to the end of the mailbox. */
  synchronized List<StateClient.Call<?>> take() {
    var taken = new ArrayList<StateClient.Call<?>>();
    while (!calls.isEmpty() && taken.size() < Batcher.MAX_CHANGES) {
      taken.add(calls.remove());
    }
    if (!calls.isEmpty()) {
      client.tell(new StateClient.CallsWaiting(this));
    }
    return taken;
  }
}
