package dev.troupe.scenarios.gossip;

import dev.troupe.core.node.NodeContext;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.gossip.checkers.EveryRumourArrives;
import dev.troupe.scenarios.gossip.checkers.NobodyComesBack;
import dev.troupe.scenarios.gossip.checkers.NobodyFailedNeedlessly;
import dev.troupe.scenarios.gossip.checkers.OnlyItself;
import dev.troupe.scenarios.gossip.checkers.ViewsAgree;
import dev.troupe.scenarios.gossip.checkers.WithinBudget;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.RequestSchedule;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;

/** The workloads of gossip membership. */
public final class Gossiping {

  /** The name of the node that forges gossip. */
  static final String LIAR = "liar";

  /** JVMs that share two cores are sometimes late with their gossip. */
  private static final Duration SHARED_MACHINE = Duration.ofSeconds(2);

  /** The number of members that joining nodes contact. */
  private static final int CONTACTS = 3;

  private static final String CONTACTS_SETTING = "troupe.gossip.contacts";

  private Gossiping() {}

  /** The workload {@code gossiping}: all members are honest, and nothing is signed. */
  public static Job honest() {
    return job("gossiping")
        .fewest(2)
        .nodeSetting(CONTACTS_SETTING, nodes -> nodes.stream().limit(CONTACTS).toList())
        .twin(
            "comparison",
            "changes are only pushed; there is no anti-entropy",
            Roles.standard().gossiping(PushOnly::create))
        .twin(
            "tombstones",
            "removed members leave no tombstones",
            Roles.standard().gossiping(Gossiping::forgetful));
  }

  /**
   * The workload {@code poisoning}: all members sign, and one lies. All are contacts, so all keys
   * are known. It needs four honest members, so that three can be made to accuse the fourth.
   */
  public static Job poisoned() {
    return job("poisoning")
        .fewest(4)
        .others(List.of(new NodeSpec(LIAR, List.of("member"))))
        .nodeSetting(CONTACTS_SETTING, nodes -> nodes)
        .running(Liar.among(ScenarioKeys::with))
        .twin("signatures", "gossip is not signed", Liar.among((node, settings) -> settings));
  }

  private static Job job(String name) {
    var job =
        new Job(name, GossipingClients::new)
            .settings(RequestSchedule.SETTINGS)
            .hosting("member")
            .keepingMembers()
            .slack(SHARED_MACHINE)
            .checkedBy(
                new EveryRumourArrives(),
                new OnlyItself(),
                new NobodyFailedNeedlessly(),
                new NobodyComesBack(),
                new WithinBudget(),
                new ViewsAgree())
            .reached("rumour-told-in-a-cut", run -> new RunStatistics(run).rumoursInACut())
            .reached("node-restarted", run -> new RunStatistics(run).restarts())
            .reached("member-seen-failed", run -> new RunStatistics(run).failures())
            .reached("leader-changed", run -> new RunStatistics(run).count("emergent-leader"))
            .tracePoints(
                "member-failed",
                "emergent-leader",
                "refuted",
                "lie-told",
                "gossip-refused",
                "member-suspected",
                "member-changed")
            .figures(run -> new RunStatistics(run).figures());
    Lies.kinds()
        .forEach(kind -> job.reached(kind + "-forged", run -> new RunStatistics(run).lies(kind)));
    return job;
  }

  /** Disables tombstones, which the configuration does not allow. */
  private static Behavior<Gossip.Command> forgetful(
      NodeContext node, GossipSettings settings, Profile profile) {
    var forgetful =
        new GossipSettings(
            settings.contacts(),
            settings.aloneAfter(),
            settings.period(),
            settings.jitter(),
            settings.fanOut(),
            settings.hotness(),
            settings.listed(),
            settings.messageLimit(),
            settings.budget(),
            settings.probeInterval(),
            settings.probeTimeout(),
            settings.proxies(),
            settings.accusers(),
            settings.accusationWindow(),
            settings.suspicionTime(),
            Duration.ZERO,
            settings.clockTolerance(),
            settings.keys());
    return GossipKeeper.persistent(node, forgetful, profile);
  }
}
