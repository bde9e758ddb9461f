package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The faults and changes in a {@link Model}.
 *
 * @param faults the probability of a fault in each step that allows one
 * @param changesRules whether the quorum rule and the session limit change
 * @param losesDisks whether nodes restart with empty disks
 */
record FaultProfile(
    double loss,
    double duplication,
    double reordering,
    double faults,
    boolean changesMembers,
    boolean changesRules,
    boolean losesDisks) {

  static final FaultProfile NONE = new FaultProfile(0, 0, 0, 0, false, false, false);
  static final FaultProfile BAD = new FaultProfile(0.05, 0.05, 0.3, 0.25, false, false, false);
  static final FaultProfile BAD_WITH_CHANGES =
      new FaultProfile(0.03, 0.05, 0.3, 0.25, true, false, false);
  static final FaultProfile BAD_WITH_RULES =
      new FaultProfile(0.03, 0.05, 0.3, 0.25, true, true, false);
  static final FaultProfile BAD_WITH_LOST_DISKS =
      new FaultProfile(0.03, 0.05, 0.3, 0.25, true, false, true);

  void strike(Model model) {
    ModelMember one = model.anyone();
    ModelMember other = model.anyone();
    if (losesDisks && model.random.nextInt(6) == 0) {
      model.loseDisk(one);
      return;
    }
    switch (model.random.nextInt(changesMembers ? 18 : 13)) {
      case 0, 1 -> model.crash(one);
      case 2, 3, 4 -> model.restart(one);
      case 5 -> model.cut(one.id, other.id);
      case 6 -> model.isolate(one);
      case 11, 12 -> model.leaders().forEach(model::isolate); // what it takes on now diverges
      case 7, 8 -> model.healAll();
      case 9 -> model.transfer(one);
      case 10 -> model.timePasses(Duration.ofMillis(model.random.nextInt(300)));
      case 13 -> {
        if (changesRules) {
          model.changeRules();
        }
      }
      default -> change(model);
    }
  }

  /** Adds a learner, promotes a learner, or removes a voter. */
  private void change(Model model) {
    for (ModelMember leader : model.leaders()) {
      Members members = leader.protocol.server().members();
      var voters = new ArrayList<NodeId>(members.voters());
      var learners = new ArrayList<NodeId>(members.learners());
      for (int changes = 1 + model.random.nextInt(2); changes > 0; changes--) {
        NodeId node = model.anyone().id;
        if (voters.contains(node)) {
          // Where disks are lost, three are needed, or the others of them.
          if (voters.size() > 3 || voters.size() > 1 && !(losesDisks && model.has(node, members))) {
            voters.remove(node);
          }
        } else if (learners.remove(node)) {
          voters.add(node);
        } else {
          learners.add(node);
        }
      }
      model.changeMembers(List.copyOf(voters), List.copyOf(learners));
    }
  }
}
