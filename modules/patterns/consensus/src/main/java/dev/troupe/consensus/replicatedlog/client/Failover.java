package dev.troupe.consensus.replicatedlog.client;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * Lets the requests of one forwarder leave a failed member before their timeout. While a member is
 * silent, a request asks witnesses for the leader, and ends if that is another member. Nothing is
 * resent to a leader that is merely slow. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Failover {

  /** The silence after which a request asks the witnesses, and the interval between its rounds. */
  final Duration interval;

  /** The presumed leader. It only saves time, so a lost update is harmless. */
  public volatile Optional<ActorRef<Command>> leader = Optional.empty();

  private final Supplier<List<ActorRef<Command>>> witnesses;

  public Failover(Duration interval, Supplier<List<ActorRef<Command>>> witnesses) {
    this.interval = interval;
    this.witnesses = witnesses;
  }

  List<ActorRef<Command>> witnessesOf(ActorRef<Command> member) {
    return witnesses.get().stream().filter(it -> !it.equals(member)).toList();
  }
}
