package com.example.guides.upgrade;

import dev.troupe.coordination.extension.CoordinationService;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An application with one job queue. Without a previous jar, it is upgraded to its own copy. */
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    var system = ActorSystem.create(Behaviors.empty(), "app");
    var mails = CoordinationService.get(system).jobQueue("mails", String.class);
    mails.handle(job -> system.log().info("Mail: {}", job.payload()));
  }
}
