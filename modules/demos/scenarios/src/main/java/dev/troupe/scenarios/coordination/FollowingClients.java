package dev.troupe.scenarios.coordination;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that write three keys, and one watcher per node that follows all changes. */
final class FollowingClients extends FixedRateClients {

  FollowingClients(ClientContext context) {
    super(context, new Followers(context));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    String key = "setting-" + random.nextInt(3);
    return caller -> {
      var write = object().put("lease", 0);
      write.putArray("when");
      write.putArray("then").addObject().put("key", key).put("value", caller.label());
      caller.ask(
          "write",
          object().put("key", key),
          Question.post("write", "/keys", write),
          written -> caller.ok(object().put("revision", written.path("revision").asLong())));
    };
  }

  /** Each watcher repeatedly asks its node for the changes after the last one that it saw. */
  private static final class Followers implements Clients {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ClientContext context;
    private final List<Follower> followers = new ArrayList<>();
    private boolean finishing;
    private boolean givenUp;

    Followers(ClientContext context) {
      this.context = context;
      List<String> nodes = context.world().nodes();
      Caller.spread(context, nodes.size(), nodes)
          .forEach(caller -> followers.add(new Follower(caller)));
    }

    @Override
    public void begin() {
      context.faults().begin();
      followers.forEach(Follower::look);
    }

    @Override
    public void finish() {
      finishing = true;
    }

    /** Returns whether all watchers have caught up. */
    @Override
    public boolean settled() {
      long newest = followers.stream().mapToLong(it -> it.seen).max().orElse(0);
      return givenUp
          || finishing && followers.stream().allMatch(it -> it.seen == newest && it.idle);
    }

    @Override
    public void giveUp() {
      givenUp = true;
    }

    private final class Follower {
      private final Caller caller;
      private long seen;
      private boolean idle;

      Follower(Caller caller) {
        this.caller = caller;
      }

      void look() {
        if (givenUp) {
          return;
        }
        caller.ask(
            "watch",
            object().put("node", caller.node()).put("after", seen),
            Question.get("watch", "/changes?after=" + seen),
            reply -> {
              if (reply.found().isEmpty()) {
                idle = true;
                context.world().after(PAUSE, this::look);
              }
              return reply.found();
            },
            this::saw);
      }

      private void saw(JsonNode answer) {
        seen = answer.path("up_to").asLong();
        idle = answer.path("events").isEmpty();
        var told = object().put("up_to", seen);
        var revisions = told.putArray("revisions");
        answer.path("events").forEach(event -> revisions.add(event.path("revision").asLong()));
        caller.ok(told);
        look();
      }
    }
  }
}
