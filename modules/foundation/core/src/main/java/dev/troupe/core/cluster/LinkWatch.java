package dev.troupe.core.cluster;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.live.Exit;
import dev.troupe.core.node.NodeContext;
import dev.troupe.pekko.BrokenLink;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.sbr.SplitBrainResolverProvider;
import org.apiguardian.api.API;

/**
 * Makes one end of a broken link exit, shortly before the split brain resolver would down both.
 *
 * <p>A member downs only itself, so members need not agree, and need not all run this actor.
 * Partitions and crashes remain the resolver's: there, a member never learns that the other end
 * reports it as unreachable too.
 */
@API(status = API.Status.INTERNAL)
public final class LinkWatch {

  private static final String RESOLVER = "pekko.cluster.split-brain-resolver.";
  private static final int CHECKS_PER_STABLE_AFTER = 20;

  private enum Check {
    NOW
  }

  private final ActorSystem<?> system;
  private final List<String> voters;
  private final NodeContext node;
  private final Cluster cluster;
  private final Duration stableAfter;
  private final Lasting broken = new Lasting();
  private final Lasting chosen = new Lasting();

  private LinkWatch(ActorSystem<?> system, List<String> voters, NodeContext node) {
    this.system = system;
    this.voters = voters;
    this.node = node;
    this.cluster = Cluster.get(system);
    this.stableAfter = system.settings().config().getDuration(RESOLVER + "stable-after");
  }

  /**
   * Does nothing unless the resolver runs with {@code keep-majority}, and a downed node shuts down.
   *
   * @param voters their addresses, or none if they are unknown
   */
  public static void start(ActorSystem<?> system, List<String> voters, NodeContext node) {
    if (appliesTo(system.settings().config())) {
      Behavior<Check> behavior =
          Behaviors.withTimers(
              timers -> {
                var watch = new LinkWatch(system, voters, node);
                timers.startTimerWithFixedDelay(
                    Check.NOW, watch.stableAfter.dividedBy(CHECKS_PER_STABLE_AFTER));
                return Behaviors.receiveMessage(check -> watch.check());
              });
      Actors.start(system, "troupe-link-watch", behavior);
    }
  }

  private static boolean appliesTo(Config config) {
    return config
            .getString("pekko.cluster.downing-provider-class")
            .equals(SplitBrainResolverProvider.class.getName())
        && config.getString(RESOLVER + "active-strategy").equals("keep-majority")
        && config.getBoolean("pekko.cluster.run-coordinated-shutdown-when-down");
  }

  private Behavior<Check> check() {
    var now = Duration.ofNanos(node.monotonic().nanos());
    var members = membersByAge();
    var links =
        BrokenLink.all(cluster)
            .filter(it -> members.contains(it.observer()) && members.contains(it.subject()))
            .toList();
    var self = cluster.selfUniqueAddress();
    var lost =
        members.stream()
            .filter(it -> isBroken(links, self, it))
            .map(it -> it.address().hostPort())
            .toList();
    boolean mustExit = !lost.isEmpty() && commonEnd(members, links).equals(Optional.of(self));
    // The other end's report arrives by gossip, and so must this member's exit.
    boolean isChosen = chosen.lasts(mustExit, stableAfter.dividedBy(2), now);
    boolean isDue = broken.lasts(!links.isEmpty(), stableAfter.multipliedBy(3).dividedBy(4), now);
    return isChosen && isDue
        ? Exit.because(
            system, node.trace(), "The links between this member and %s are broken".formatted(lost))
        : Behaviors.same();
  }

  private List<UniqueAddress> membersByAge() {
    return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
        .filter(it -> it.dataCenter().equals(cluster.selfDataCenter()))
        .filter(it -> !List.of(MemberStatus.down(), MemberStatus.exiting()).contains(it.status()))
        .sorted(Member.ageOrdering())
        .map(Member::uniqueAddress)
        .toList();
  }

  /**
   * Returns the member whose exit leaves no link broken: of two, a non-voter, else the younger. Any
   * other exit would restart the resolver's wait, until it downs all members as unstable.
   */
  private Optional<UniqueAddress> commonEnd(List<UniqueAddress> byAge, List<BrokenLink> links) {
    return byAge.reversed().stream()
        .filter(
            end ->
                links.stream()
                    .allMatch(it -> end.equals(it.observer()) || end.equals(it.subject())))
        .sorted(Comparator.comparing(end -> voters.contains(end.address().toString())))
        .findFirst();
  }

  private static boolean isBroken(List<BrokenLink> links, UniqueAddress one, UniqueAddress other) {
    return links.contains(new BrokenLink(one, other)) && links.contains(new BrokenLink(other, one));
  }
}
