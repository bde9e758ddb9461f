package dev.troupe.membership.example;

import dev.troupe.membership.Membership;
import dev.troupe.membership.gossip.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Uses this node's view of its peers, through the extension. */
final class Peers {

  private Peers() {}

  /** Returns the members that have published this zone, and are neither leaving nor suspected. */
  static CompletionStage<List<String>> inZone(ActorSystem<?> system, String zone) {
    return Membership.get(system).current().thenApply(snapshot -> inZone(snapshot, zone));
  }

  static List<String> inZone(Membership.Snapshot snapshot, String zone) {
    return snapshot.members().stream()
        .filter(member -> member.status() == Status.UP && !member.suspected())
        .filter(member -> zone.equals(member.values().get("zone")))
        .map(Membership.Member::node)
        .toList();
  }

  /** Avoiding a peer is cheap to undo, so the threshold is low. */
  static CompletionStage<Boolean> shouldAvoid(ActorSystem<?> system, String peer) {
    return Membership.get(system)
        .phi(peer) // empty before the peer's first heartbeat
        .thenApply(phi -> phi.isEmpty() || phi.get() > 3);
  }

  /** Call this on every node when it starts. */
  static Cancellable cleanUpWhileLeading(
      ActorSystem<?> system, Duration interval, Runnable startCleanup) {
    var membership = Membership.get(system);
    return Source.tick(interval, interval, "tick")
        .mapAsync(1, tick -> membership.current().handle((it, e) -> e == null && it.leads()))
        .filter(leads -> leads)
        .to(Sink.foreach(leads -> startCleanup.run()))
        .run(system);
  }
}
