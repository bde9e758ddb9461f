package dev.troupe.reports.live;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Target;
import dev.troupe.harness.world.World;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the faults clicked on the page, and records them for a script. Runs on the world's loop.
 */
final class ManualFaults {

  /**
   * A request from the page.
   *
   * @param act the action's name
   * @param to the receiver, for a link
   * @param by milliseconds, for actions that need a duration
   */
  record Click(String act, String node, String to, long by) {
    Click {
      act = act == null ? "" : act;
    }
  }

  /** The script's first fault is delayed by this, so that clients have requests in flight. */
  private static final Duration LEAD = Duration.ofSeconds(3);

  private record Done(Duration at, Fault.Action action, Optional<Duration> lasts) {}

  private final World world;
  private final List<Done> over = new ArrayList<>();

  /** The active faults, in the order of the clicks. */
  private final Map<String, Done> holding = new LinkedHashMap<>();

  ManualFaults(World world) {
    this.world = world;
    world.onTrace(this::record);
  }

  /**
   * Takes the faults of processes from the trace, so that those typed in the terminal are saved
   * too.
   */
  private void record(TraceEvent event) {
    String node = event.node();
    switch (event.what()) {
      case "paused" -> begin("pause " + node, new Fault.OnNodes(target(node), ProcessFault.PAUSE));
      case "resumed" -> end("pause " + node);
      case "crashed" -> {
        begin("kill " + node, new Fault.OnNodes(target(node), ProcessFault.KILL));
        end("pause " + node);
      }
      case "restarted" -> end("kill " + node);
      default -> {}
    }
  }

  /**
   * @throws IllegalArgumentException for an unknown action or node
   */
  void obey(Click click) {
    String node = known(click.node());
    switch (click.act()) {
      case "pause" -> world.pause(node);
      case "resume" -> world.resume(node);
      case "kill", "crash" -> world.inject(node, ProcessFault.KILL);
      case "restart" -> world.restart(node);
      case "cut" -> link(node, known(click.to()), new LinkRule.Stall());
      case "lose" -> link(node, known(click.to()), new LinkRule.Drop());
      case "slow" ->
          link(
              node,
              known(click.to()),
              new LinkRule.Slow(Duration.ofMillis(click.by()), Duration.ofMillis(click.by() / 4)));
      case "heal" -> link(node, known(click.to()), new LinkRule.Pass());
      case "jump" -> {
        var jump = new ClockJump(Duration.ofMillis(click.by()));
        world.inject(node, jump);
        over.add(new Done(world.now(), new Fault.OnNodes(target(node), jump), Optional.empty()));
      }
      case "fill-disk" -> {
        world.inject(node, DiskCondition.FULL);
        begin("disk " + node, new Fault.OnNodes(target(node), DiskCondition.FULL));
      }
      case "free-disk" -> {
        world.inject(node, DiskCondition.HEALTHY);
        end("disk " + node);
      }
      default ->
          throw new IllegalArgumentException(
              ("unknown action '%s': use pause, resume, kill, restart, cut, lose, slow, heal, jump, "
                      + "fill-disk or free-disk")
                  .formatted(click.act()));
    }
  }

  /** Records whether the traffic is off, for which there is no trace event. */
  void recordTraffic() {
    if (world.isIdle()) {
      begin("idle", new Fault.Idle());
    } else {
      end("idle");
    }
  }

  private String known(String node) {
    if (node == null || !world.nodes().contains(node)) {
      throw new IllegalArgumentException(
          "there is no node '%s': name one of %s"
              .formatted(node, String.join(", ", world.nodes())));
    }
    return node;
  }

  private static Target target(String node) {
    return node.matches("node-[0-9]+")
        ? new Target.Node(Integer.parseInt(node.substring(5)))
        : new Target.Role(node);
  }

  private void link(String from, String to, LinkRule rule) {
    if (from.equals(to)) {
      throw new IllegalArgumentException("%s has no link to itself".formatted(from));
    }
    world.link(from, to, rule);
    String link = from + " → " + to;
    end(link);
    if (!(rule instanceof LinkRule.Pass)) {
      begin(link, new Fault.Link(target(from), target(to), rule));
    }
  }

  private void begin(String what, Fault.Action action) {
    holding.putIfAbsent(what, new Done(world.now(), action, Optional.empty()));
  }

  private void end(String what) {
    Done done = holding.remove(what);
    if (done != null) {
      over.add(ended(done));
    }
  }

  private Done ended(Done done) {
    return new Done(done.at(), done.action(), Optional.of(world.now().minus(done.at())));
  }

  /** Returns the faults so far as those of a script. Active ones end now. */
  List<Fault> faults() {
    recordTraffic();
    var all = new ArrayList<>(over);
    holding.values().forEach(done -> all.add(ended(done)));
    all.sort((one, other) -> one.at().compareTo(other.at()));
    return all.stream()
        .map(
            done ->
                new Fault(
                    new Fault.At(millis(done.at().minus(all.getFirst().at()).plus(LEAD))),
                    done.action(),
                    done.lasts().map(ManualFaults::millis),
                    0))
        .toList();
  }

  private static Duration millis(Duration time) {
    return Duration.ofMillis(Math.max(1, time.toMillis()));
  }
}
