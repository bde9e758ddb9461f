package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.AwaitedTopics;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import java.util.List;

/**
 * The commits that one follower needs to learn of at once, because queries on its node are waiting
 * for them. It affects only when messages are sent, and never what is committed.
 */
final class CommitDemand {
  private List<String> topics = List.of();

  /** The latest commit index that the follower awaits. */
  private long awaited;

  /** The index up to which the follower has been sent both the entries and their commit. */
  private long announced;

  /** Replaces the topics. Any earlier commit may have touched a new one. */
  void await(List<String> reported, long commit) {
    topics = reported;
    if (!reported.isEmpty()) {
      awaited = commit;
    }
  }

  /**
   * @param level that the follower supports. Below level 4 it cannot report its topics
   */
  void committed(long index, List<String> touched, int level) {
    if (level < FeatureLevel.LEVEL_4 || topics.stream().anyMatch(it -> isTouched(it, touched))) {
      awaited = index;
    }
  }

  private static boolean isTouched(String topic, List<String> touched) {
    return topic.equals(AwaitedTopics.ALL)
        || touched.stream().anyMatch(it -> it.startsWith(topic) || it.equals(AwaitedTopics.ALL));
  }

  void announced(long index) {
    announced = Math.max(announced, index);
  }

  /** Whether the follower awaits a commit that it has not been sent. */
  boolean isUnmet() {
    return announced < awaited;
  }
}
