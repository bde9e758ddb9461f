package dev.troupe.harness.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.text.NotUtf8Exception;
import dev.troupe.text.SpellingSuggestion;
import dev.troupe.text.Utf8;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Parses and validates scripts. An invalid script is rejected with all its problems at once.
 *
 * <p>A script cannot use {@code include} or environment variables, so it means the same everywhere.
 */
public final class ScriptParser {
  private static final List<String> KEYS =
      List.of(
          "name",
          "pattern",
          "description",
          "nodes",
          "workload",
          "settings",
          "faults",
          "duration",
          "settle",
          "expect",
          "reached",
          "twin");
  private static final Duration SETTLE = Duration.ofSeconds(10);

  /** With Pekko's default timers, a failover takes most of a minute. */
  private static final Duration USERS_SETTLE = Duration.ofMinutes(2);

  static final Pattern KEBAB = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");

  private final Vocabulary vocabulary;
  private final Consumer<Script> settingsCheck;

  public ScriptParser(Vocabulary vocabulary) {
    this(vocabulary, script -> {});
  }

  /**
   * @param settingsCheck reads a script's settings as its nodes will, and throws if they would
   *     reject a value
   */
  public ScriptParser(Vocabulary vocabulary, Consumer<Script> settingsCheck) {
    this.vocabulary = vocabulary;
    this.settingsCheck = settingsCheck;
  }

  /**
   * Reads and checks a file.
   *
   * @throws ScriptException with every problem, each naming file, line, value and what is allowed
   */
  public Script parse(Path file) {
    Problems problems = new Problems(file);
    String text = text(file, problems);
    Config config = config(text, problems);
    RepeatedKeys.check(text, problems);
    Section root = new Section("the script", config.root(), problems).allow(KEYS);
    Optional<String> name = root.has("name") ? kebab(root, "name") : Optional.of(nameOf(file));
    List<String> patterns =
        root.has("pattern") ? root.names("pattern", "pattern", Optional.empty(), 1) : List.of();
    Optional<String> story =
        root.has("description")
            ? root.text("description", "a description in a few sentences")
            : Optional.of("");
    Optional<Integer> nodes = root.count("nodes");
    Optional<Workload> workload = root.section("workload").flatMap(this::workload);
    Optional<Section> settings = root.has("settings") ? root.section("settings") : Optional.empty();
    var words = vocabulary.of(workload.map(Workload::kind).or(() -> nearestKind(config)));
    settings.ifPresent(it -> new SettingsBlock(it).checkAllKeys(words.isUsers()));
    List<Fault> faults = faults(root, words, nodes, problems);
    Optional<Duration> duration =
        root.has("duration") ? root.duration("duration", false) : Optional.of(Duration.ZERO);
    Optional<Duration> settle =
        root.has("settle")
            ? root.duration("settle", true)
            : Optional.of(words.isUsers() ? USERS_SETTLE : SETTLE);
    List<String> expect =
        words.isUsers() && !root.has("expect")
            ? words.checkers()
            : root.names("expect", "checker", Optional.of(words.checkers()), 1);
    List<String> reached =
        root.has("reached")
            ? root.names(
                "reached",
                "reached condition",
                Optional.of(words.reached()).filter(it -> !words.isUsers()),
                0)
            : List.of();
    Optional<Script.Twin> twin =
        root.has("twin")
            ? root.section("twin").flatMap(s -> twin(s, words, expect, problems))
            : Optional.empty();
    if (!problems.none()) {
      throw problems.exception();
    }
    var script =
        new Script(
            name.orElseThrow(),
            patterns,
            story.orElseThrow().strip().replaceAll("\\s+", " "),
            nodes.orElseThrow(),
            workload.orElseThrow(),
            settings.map(it -> it.values().toConfig()).orElse(ConfigFactory.empty()),
            faults,
            duration.orElseThrow(),
            settle.orElseThrow(),
            expect,
            reached,
            twin,
            file);
    settings
        .or(() -> Optional.of(root).filter(it -> words.isUsers()))
        .ifPresent(it -> new SettingsBlock(it).check(() -> settingsCheck.accept(script)));
    if (!problems.none()) {
      throw problems.exception();
    }
    return script;
  }

  /**
   * With a mistyped workload, the other names are checked against the one that was likely meant.
   */
  private Optional<String> nearestKind(Config script) {
    return script.root().get("workload") instanceof ConfigObject workload
        ? Optional.ofNullable(workload.get("kind"))
            .flatMap(Values::text)
            .flatMap(kind -> SpellingSuggestion.to(kind, vocabulary.kinds().keySet()))
        : Optional.empty();
  }

  /** Returns the file's name in kebab case, without its extension. */
  private static String nameOf(Path file) {
    String stem =
        file.getFileName().toString().replaceFirst("\\.[^.]*$", "").toLowerCase(Locale.ROOT);
    var words = KEBAB.matcher(stem).results().map(MatchResult::group).toList();
    return words.isEmpty() ? "scenario" : String.join("-", words);
  }

  /** The name becomes part of file names. */
  private static Optional<String> kebab(Section root, String key) {
    String wanted = "a name in kebab case such as zombie-leader";
    return root.read(key, wanted, value -> Values.text(value).filter(KEBAB.asMatchPredicate()));
  }

  private Optional<Workload> workload(Section section) {
    Optional<String> kind =
        classOf(section.values())
            .or(() -> section.name("kind", "workload", vocabulary.kinds().keySet()));
    if (kind.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Workload.Setting> settings = wordsOf(kind.get(), section).settings();
    List<String> keys = new ArrayList<>(List.of("kind"));
    keys.addAll(settings.keySet());
    section.allow(keys);
    settings.forEach(
        (key, setting) -> {
          if (section.has(key)) {
            check(section, key, setting);
          }
        });
    return Optional.of(new Workload(kind.get(), section.values().withoutKey("kind").toConfig()));
  }

  /** The rest of the script cannot be checked without the class. */
  private Vocabulary.Words wordsOf(String kind, Section workload) {
    try {
      return vocabulary.of(Optional.of(kind));
    } catch (SettingsException e) {
      throw workload.problems().fatal(workload.origin("kind").lineNumber(), e.getMessage());
    }
  }

  private static Optional<String> classOf(ConfigObject workload) {
    return Optional.ofNullable(workload.get("kind"))
        .flatMap(Values::text)
        .filter(Vocabulary::isClass);
  }

  /**
   * Returns the class that a script names as its workload, without checking anything else.
   *
   * @throws ScriptException if the file is no HOCON
   */
  public static Optional<String> workloadClass(Path file) {
    Problems problems = new Problems(file);
    return config(text(file, problems), problems).root().get("workload")
            instanceof ConfigObject workload
        ? classOf(workload)
        : Optional.empty();
  }

  private static void check(Section section, String key, Workload.Setting setting) {
    switch (setting) {
      case RATE -> section.read(key, setting.wanted(), Values::perSecond);
      case DURATION -> section.duration(key, false);
      case COUNT -> section.count(key);
      case NUMBERS -> section.read(key, setting.wanted(), Values::numbers);
      case TEXT -> section.text(key, setting.wanted());
    }
  }

  private static List<Fault> faults(
      Section root, Vocabulary.Words words, Optional<Integer> nodes, Problems problems) {
    if (!root.has("faults")) {
      return List.of();
    }
    FaultParser parser = new FaultParser(words, nodes, problems);
    return root.list("faults", "a list of faults", 0).orElse(List.of()).stream()
        .map(parser::parse)
        .flatMap(List::stream)
        .toList();
  }

  private static Optional<Script.Twin> twin(
      Section section, Vocabulary.Words words, List<String> expect, Problems problems) {
    section.allow(List.of("of", "must-break"));
    Optional<String> of = section.name("of", "twin", words.twins());
    Optional<String> mustBreak = section.name("must-break", "checker", words.checkers());
    mustBreak
        .filter(checker -> !expect.contains(checker))
        .ifPresent(
            checker ->
                problems.add(
                    section.origin("must-break"),
                    "'must-break' is '%s', which is not in 'expect': add it there, or choose one of %s",
                    checker,
                    expect.isEmpty() ? "its checkers" : String.join(", ", expect)));
    return of.flatMap(pattern -> mustBreak.map(checker -> new Script.Twin(pattern, checker)));
  }

  private static String text(Path file, Problems problems) {
    try {
      return Utf8.read(file);
    } catch (NoSuchFileException e) {
      throw problems.fatal(0, "there is no such script");
    } catch (NotUtf8Exception e) {
      throw problems.fatal(0, e.getMessage());
    } catch (IOException e) {
      throw problems.fatal(0, "cannot be read: " + e.getMessage());
    }
  }

  private static Config config(String text, Problems problems) {
    var includer = new NoIncludes(text.lines().toList(), problems);
    try {
      return ConfigFactory.parseString(text, ConfigParseOptions.defaults().setIncluder(includer))
          .resolve(ConfigResolveOptions.defaults().setUseSystemEnvironment(false));
    } catch (ConfigException e) {
      int line = e.origin() == null ? 0 : e.origin().lineNumber();
      // Config's messages start with the origin, which Problems adds in its own format.
      throw problems.fatal(line, e.getMessage().replaceFirst("^String(: \\d+)?: ", ""));
    }
  }
}
