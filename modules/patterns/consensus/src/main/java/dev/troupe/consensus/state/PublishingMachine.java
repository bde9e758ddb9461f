package dev.troupe.consensus.state;

import dev.troupe.consensus.state.StateGroup.Hosting;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * A member's state machine that has waiting queries. It publishes each state to this node's {@link
 * StateKeeper}, and collects the touched topics for those of the other nodes.
 */
@API(status = API.Status.INTERNAL)
public class PublishingMachine<S extends ReplicatedState<S>> extends TypedMachine<S> {
  private final Hosting hosting;
  private final List<String> touched;

  /** Starts the {@link StateKeeper} as a child of the host. */
  protected PublishingMachine(Host<S> host, Hosting hosting) {
    this(host.group(), host.node().trace(), hosting, host.startKeeper(hosting), new ArrayList<>());
  }

  private PublishingMachine(
      StateGroup<S> group,
      Trace trace,
      Hosting hosting,
      ActorRef<StateKeeper.Message> keeper,
      List<String> touched) {
    super(
        group,
        trace,
        changed -> {
          touched.addAll(changed.touched());
          keeper.tell(new StateKeeper.News<>(changed));
        });
    this.hosting = hosting;
    this.touched = touched;
  }

  @Override
  public boolean allowsBootstrap() {
    return hosting.allowsBootstrap().getAsBoolean();
  }

  @Override
  public Duration spareLag() {
    return hosting.spareLag();
  }

  @Override
  public boolean announcesCommitsOnDemand() {
    return hosting.letsFollowersLag();
  }

  @Override
  public List<String> takeTouchedTopics() {
    var taken = List.copyOf(touched);
    touched.clear();
    return taken;
  }
}
