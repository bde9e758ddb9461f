package dev.troupe.reports.live;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.world.World;
import dev.troupe.reports.events.NotableEvents;
import dev.troupe.reports.live.LivePage.About;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The world that the page currently shows. */
final class ShownWorld {

  private static final Duration TICK = Duration.ofMillis(200);

  final World world;
  final About about;
  final Feed feed;
  final ManualFaults hand;
  private volatile boolean over;

  ShownWorld(World world, About about, NodeQueries queries) {
    this.world = world;
    this.about = about;
    this.feed =
        new Feed(facts(about, world.nodes()), new NotableEvents(about.marks(), about.group()));
    this.hand = new ManualFaults(world);
    world.onTrace(feed::take);
    if (about.dashboard().isPresent()) {
      new Readings(world, queries, feed::takeReading).start(about.addresses());
    }
    tick();
  }

  private void tick() {
    if (!over) {
      feed.idle(world.isIdle());
      hand.recordTraffic();
      feed.tell(world.traceMicros());
      world.after(TICK, this::tick);
    }
  }

  /** Sends immediately, because no loop runs between two worlds. */
  void say(String line) {
    feed.say(line);
    feed.tell(world.traceMicros());
  }

  void end() {
    over = true;
  }

  boolean isOver() {
    return over;
  }

  private static ObjectNode facts(About about, List<String> nodes) {
    ObjectNode facts = facts(about.title(), about.group(), nodes, about.marks());
    facts.set("addresses", JSON.valueToTree(about.addresses()));
    facts.put("pattern", about.pattern());
    about.dashboard().ifPresent(it -> facts.set("dashboard", JSON.valueToTree(it)));
    facts.put("traffic", about.byHand().flatMap(LivePage.ByHand::traffic).isPresent());
    return facts.put("play", about.byHand().map(LivePage.ByHand::play).orElse(""));
  }

  /** Returns what the page needs to draw the events. */
  static ObjectNode facts(String title, String group, List<String> nodes, Marks marks) {
    ObjectNode facts = JSON.createObjectNode().put("title", title).put("group", group);
    facts.set("nodes", JSON.valueToTree(nodes));
    facts.set("signs", JSON.valueToTree(marks.signs()));
    facts.set("addresses", JSON.valueToTree(Map.of()));
    return facts;
  }
}
