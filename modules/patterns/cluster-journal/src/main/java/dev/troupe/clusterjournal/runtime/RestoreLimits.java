package dev.troupe.clusterjournal.runtime;

import dev.troupe.clusterjournal.backup.BackupSettings;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.node.NodeContext;
import java.io.IOException;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Refuses a restore that this cluster could carry out only in part, before anything is written.
 *
 * @param level the feature level of the journal
 */
record RestoreLimits(ActorSystem<?> system, NodeContext node, int level) {
  private static final String MAX_LEVEL = "troupe.replicated-log.max-feature-level";

  /** Blocks. */
  void check(Chain chain, boolean pauses) throws IOException {
    if (pauses && level < FeatureLevel.LEVEL_4) {
      throw new IllegalArgumentException(
          "restore-to needs feature level 4, but the journal has %d. Raise %s. Only if you cannot, use the deprecated restore-until, which does not pause the copy"
              .formatted(level, MAX_LEVEL));
    }
    var reasons = new TreeMap<String, String>();
    chain
        .omittedGroups()
        .forEach(
            it ->
                reasons.put(it, "too few nodes ran it at that time; an earlier point may have it"));
    for (String group :
        chain.target().stream().flatMap(it -> it.groups().keySet().stream()).toList()) {
      if (ClusterJournalSettings.numberOf(group).isPresent()) {
        continue;
      }
      if (level < FeatureLevel.LEVEL_3) {
        reasons.put(group, "that needs feature level 3, so raise " + MAX_LEVEL);
      } else if (!MovableGroups.get(system).includes(node, group)) {
        reasons.put(
            group,
            "it must have no voters of its own, and troupe.voters must equal troupe.cluster-journal.nodes");
      }
    }
    BackupSettings.from(system.settings().config()).restoreWithout().forEach(reasons::remove);
    if (!reasons.isEmpty()) {
      throw new IllegalArgumentException(
          "the group %s would not be restored: %s. To start the groups %s empty, list them in troupe.cluster-journal.restore-without"
              .formatted(reasons.firstKey(), reasons.firstEntry().getValue(), reasons.keySet()));
    }
  }
}
