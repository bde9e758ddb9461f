package com.example;

import dev.troupe.consensus.extension.Consensus;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

public class LeaderJob {
  public static void main(String[] args) {
    start(ActorSystem.create(Behaviors.empty(), "app"));
  }

  static void start(ActorSystem<?> system) {
    Consensus.get(system).runOnLeader("mailing", lease -> job(system, lease.token()));
  }

  /** This actor is stopped when its node loses the leadership. */
  static Behavior<Void> job(ActorSystem<?> system, long token) {
    system.log().info("Running the job with fencing token {}", token);
    return Behaviors.empty();
  }
}
