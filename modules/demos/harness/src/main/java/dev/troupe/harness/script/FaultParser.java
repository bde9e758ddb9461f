package dev.troupe.harness.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.LinkRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads one element of {@code faults}.
 *
 * @param nodes empty if the script's number of nodes is missing or invalid
 */
record FaultParser(Vocabulary.Words words, Optional<Integer> nodes, Problems problems) {
  private static final List<String> TRIGGERS = List.of("at", "when");
  private static final List<String> ACTIONS = FaultKeyword.keys();
  private static final List<String> KEYS =
      Stream.of(
              TRIGGERS,
              List.of("nth"),
              ACTIONS,
              List.of("by", "rate", "latency", "settings", "for"))
          .flatMap(List::stream)
          .toList();
  private static final Pattern NODE = Pattern.compile("node-(\\d{1,6})");

  /** Returns two faults for a link in both directions, and none if the element is invalid. */
  List<Fault> parse(ConfigValue value) {
    if (!(value instanceof ConfigObject object)) {
      problems.add(
          value.origin(),
          "'faults' must be a list of objects such as { at = 3s, pause = leader, for = 5s }, but has %s",
          Values.shown(value));
      return List.of();
    }
    if (object.containsKey("restart")) { // the word of troupe up
      problems.add(
          object.get("restart").origin(),
          "'restart' is not a fault. To restart a node, give the time that it stays down, as in { at = 3s, kill = node-2, for = 5s }");
      return List.of();
    }
    Section fault = new Section("a fault", object, problems).allow(KEYS);
    Optional<Fault.Trigger> trigger = oneOf(fault, TRIGGERS).flatMap(key -> trigger(fault, key));
    Optional<String> kind = oneOf(fault, ACTIONS);
    Optional<Fault.Action> action = kind.flatMap(key -> action(fault, key));
    Optional<Duration> lasts = kind.flatMap(key -> lasts(fault, key));
    kind.ifPresent(
        key -> {
          belongs(fault, "by", "jump", key);
          belongs(fault, "rate", "drift", key);
          belongs(fault, "latency", "disk-slow", key);
          belongs(fault, "settings", "reconfigure", key);
          supported(fault, key);
        });
    if (trigger.isEmpty() || action.isEmpty()) {
      return List.of();
    }
    if (trigger.get() instanceof Fault.At
        && action.get().targets().stream().anyMatch(target -> target.names("there"))) {
      problems.add(
          fault.origin(kind.get()),
          "'there' is the node that reported a trace point: it goes with 'when', not 'at'");
      return List.of();
    }
    var first = new Fault(trigger.get(), action.get(), lasts, value.origin().lineNumber());
    return action.get() instanceof Fault.Link(var from, var to, var rule)
            && !from.equals(to)
            && fault.section(kind.get()).filter(FaultParser::isSymmetric).isPresent()
        ? List.of(first, first.withAction(new Fault.Link(to, from, rule)))
        : List.of(first);
  }

  private Optional<String> oneOf(Section fault, List<String> keys) {
    List<String> present = keys.stream().filter(fault::has).toList();
    if (present.size() == 1) {
      return Optional.of(present.getFirst());
    }
    problems.add(
        fault.origin(),
        "a fault needs exactly one of %s, but has %s",
        String.join(", ", keys),
        present.isEmpty() ? "none" : String.join(" and ", present));
    return Optional.empty();
  }

  private Optional<Fault.Trigger> trigger(Section fault, String key) {
    if (key.equals("at")) {
      if (fault.has("nth")) {
        problems.add(
            fault.origin("nth"), "'nth' counts trace points: it goes with 'when', not 'at'");
      }
      return fault.duration("at", true).map(Fault.At::new);
    }
    Optional<String> point =
        words.isUsers()
            ? fault.text("when", "the name of a trace event")
            : fault.name("when", "trace point", words.tracePoints());
    Optional<Integer> nth = fault.has("nth") ? fault.count("nth") : Optional.of(1);
    return point.flatMap(name -> nth.map(count -> new Fault.When(name, count)));
  }

  private Optional<Duration> lasts(Section fault, String kind) {
    if (!FaultKeyword.withKey(kind).isInstantaneous()) {
      return fault.duration("for", false);
    }
    if (fault.has("for")) {
      problems.add(
          fault.origin("for"), "'for' does not go with '%s', which is instantaneous", kind);
    }
    return Optional.empty();
  }

  private void belongs(Section fault, String key, String owner, String kind) {
    if (fault.has(key) && !kind.equals(owner)) {
      problems.add(fault.origin(key), "'%s' goes with '%s', not '%s'", key, owner, kind);
    }
  }

  private void supported(Section fault, String kind) {
    if (Vocabulary.WORKLOAD_FAULTS.contains(kind) && !words.faults().contains(kind)) {
      problems.add(
          fault.origin(kind),
          "'%s' would have no effect: this workload has no %s. Remove it, or choose another workload",
          kind,
          kind.equals(Vocabulary.IDLE) ? "clients" : "application code that can fail this way");
    }
  }

  private Optional<Fault.Action> action(Section fault, String key) {
    FaultKeyword keyword = FaultKeyword.withKey(key);
    return switch (keyword) {
      case PARTITION, DROP, REFUSE, SLOW, RESET_ONCE ->
          fault.section(key).flatMap(link -> link(link, key));
      case OUTAGE -> fault.skip(key).map(Fault.Outage::new);
      case IDLE -> fault.name(key, "target", List.of("clients")).map(any -> new Fault.Idle());
      case ROLL -> fault.section(key).flatMap(FaultParser::roll);
      default -> with(target(fault, key), ofNode(fault, keyword), Fault.OnNodes::new);
    };
  }

  private Optional<FaultAction> ofNode(Section fault, FaultKeyword keyword) {
    return switch (keyword) {
      case JUMP -> fault.shift("by").map(ClockJump::new);
      case DRIFT -> fault.pace("rate").map(ClockDrift::new);
      case DISK_SLOW -> fault.duration("latency", false).map(DiskCondition::slow);
      case RECONFIGURE -> fault.section("settings").map(this::settings).map(Reconfigure::new);
      default -> Optional.of(keyword.action);
    };
  }

  /** Checks the keys. Only the node itself can check the values, when it restarts. */
  private Config settings(Section section) {
    Config settings = section.values().toConfig();
    if (settings.entrySet().isEmpty()) {
      problems.add(section.origin(), "'settings' is empty: add a setting, or use 'kill'");
    }
    new SettingsBlock(section).checkKeys(words.isUsers());
    return settings;
  }

  private static Optional<Fault.Action> roll(Section roll) {
    roll.allow(List.of("batch", "every"));
    return with(roll.count("batch"), roll.duration("every", false), Fault.Roll::new);
  }

  /** Takes values that were already read, so that the problems of both are reported. */
  private static <A, B> Optional<Fault.Action> with(
      Optional<A> one, Optional<B> other, BiFunction<A, B, Fault.Action> action) {
    return one.flatMap(a -> other.map(b -> action.apply(a, b)));
  }

  private Optional<Fault.Action> link(Section link, String key) {
    boolean slow = key.equals("slow");
    List<String> ends = isSymmetric(link) ? List.of("between", "and") : List.of("from", "to");
    var keys =
        new ArrayList<>(link.has(ends.get(0)) ? ends : List.of("from", "to", "between", "and"));
    if (slow) {
      keys.addAll(List.of("latency", "jitter"));
    }
    link.allow(keys);
    Optional<Target> from = target(link, ends.get(0));
    Optional<Target> to = target(link, ends.get(1));
    Optional<LinkRule> rule =
        switch (FaultKeyword.withKey(key)) {
          case PARTITION -> Optional.of(new LinkRule.Stall());
          case DROP -> Optional.of(new LinkRule.Drop());
          case REFUSE -> Optional.of(new LinkRule.Refuse());
          case RESET_ONCE -> Optional.of(new LinkRule.Reset());
          default -> slow(link);
        };
    if (from.isEmpty() || to.isEmpty() || rule.isEmpty()) {
      return Optional.empty();
    }
    if (from.equals(to) && single(from.get())) {
      problems.add(
          link.origin(ends.get(1)),
          "'%s' needs two different ends, but both are '%s'",
          key,
          to.get().label());
      return Optional.empty();
    }
    return Optional.of(new Fault.Link(from.get(), to.get(), rule.get()));
  }

  private static boolean isSymmetric(Section link) {
    return link.has("between") || link.has("and");
  }

  private static Optional<LinkRule> slow(Section link) {
    Optional<Duration> latency = link.duration("latency", false);
    Optional<Duration> jitter =
        link.has("jitter") ? link.duration("jitter", true) : Optional.of(Duration.ZERO);
    return latency.flatMap(base -> jitter.map(extra -> new LinkRule.Slow(base, extra)));
  }

  private Optional<Target> target(Section section, String key) {
    String allowed = String.join(", ", words.roles()) + ", node-1, node-2, ...";
    String wanted = "a target: %s, or a list of such".formatted(allowed);
    return section.isList(key)
        ? several(section, key)
        : section.text(key, wanted).flatMap(name -> target(section.origin(key), name));
  }

  private Optional<Target> several(Section section, String key) {
    List<String> names = section.names(key, "target", Optional.empty(), 1);
    List<Target> targets =
        names.stream().flatMap(name -> target(section.origin(key), name).stream()).toList();
    return targets.isEmpty() || targets.size() < names.size()
        ? Optional.empty()
        : Optional.of(new Target.Several(targets));
  }

  private Optional<Target> target(ConfigOrigin origin, String name) {
    Matcher numbered = NODE.matcher(name);
    if (numbered.matches()) {
      int number = Integer.parseInt(numbered.group(1));
      boolean there = number >= 1 && number <= nodes.orElse(number);
      if (!there) {
        problems.add(
            origin,
            "target '%s' does not exist: nodes = %s",
            name,
            nodes.map(count -> count + ", so node-1 to node-" + count).orElse("?"));
        return Optional.empty();
      }
      return Optional.of(new Target.Node(number));
    }
    if (!words.roles().contains(name)) {
      List<String> known = new ArrayList<>(words.roles());
      IntStream.rangeClosed(1, Math.min(nodes.orElse(0), 9)).forEach(it -> known.add("node-" + it));
      problems.unknown(origin, "target", name, known);
      return Optional.empty();
    }
    if (name.equals("followers") && nodes.orElse(2) == 1) {
      problems.add(
          origin, "target 'followers' does not exist: nodes = 1, and that node is the leader");
      return Optional.empty();
    }
    return Optional.of(new Target.Role(name));
  }

  /**
   * {@code followers} and {@code all} stand for several nodes, so they can be both ends of a link.
   */
  private static boolean single(Target target) {
    return switch (target) {
      case Target.Node node -> true;
      case Target.Role role -> !role.name().equals("all") && !role.name().equals("followers");
      case Target.Several several -> several.targets().size() == 1;
    };
  }
}
