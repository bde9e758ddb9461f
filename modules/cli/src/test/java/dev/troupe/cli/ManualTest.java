package dev.troupe.cli;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.cli.catalog.Catalog;
import dev.troupe.node.NodeConfig;
import dev.troupe.scenarios.Scripts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

/** Checks the README and all other Markdown pages against the code. */
class ManualTest {

  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
  private static final Path DOCS = HOME.resolve("modules/docs");
  private static final List<Path> EXAMPLE_PROJECTS =
      List.of(HOME.resolve("modules/examples"), HOME.resolve("modules/spring-example"));
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");
  private static final Pattern TYPED =
      Pattern.compile("(?:^(?:\\$ )?|`|\\| )scripts/troupe ([^`|&#\\n]+)", Pattern.MULTILINE);
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (dev\\.troupe\\.(?:[a-z]\\w*\\.)+)([A-Z][\\w.]*);");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

  private static final Pattern CODE_OR_LINK_TARGET = Pattern.compile("`[^`]*`|]\\([^)]*\\)");

  /** Patterns for words that the manual must not use, each with the standard term. */
  private static final Map<String, String> NONSTANDARD_TERMS =
      Map.ofEntries(
          entry("homes|(a|its|the) home(?! (directory|folder))", "replica, or owner node"),
          entry("patience", "timeout"),
          entry("time-outs?", "timeout"),
          entry("anew", "again, rebuild or restart"),
          entry("for good|for ever", "permanently or indefinitely"),
          entry("mend(s|ed|ing)?", "fix or repair"),
          entry("in vain", "unsuccessfully"),
          entry("(stands?|stood) still", "is paused, or stalls"),
          entry("under way", "in flight or in progress"),
          entry("revival|revived?", "redrive"),
          entry("kept apart", "dead-lettered"),
          entry("errands?", "pending request"),
          entry("desks?", "handler"),
          entry("keepers?", "actor"),
          entry("notary|scrutiny", "signer or verifier"),
          entry("heirs?|burial", "handoff target, or tombstone collection"),
          entry("havoc", "fault schedule"),
          entry("judge[sd]?", "checker or check"),
          entry("package's card", "package Javadoc"),
          entry("so many", "the number, or the name of the setting"),
          entry("whoever|whosever|who (has|have|asks|waits|wants|would)", "the subject's name"),
          entry("(is|are|was|were) told|tells? (how|what)", "receive, return or report"));

  /** The settings of the first application; its own test runs it. */
  private static final String APPLICATION =
      read(Path.of("../runtime/starter/src/test/resources/com/example/application.conf"));

  /** Every page with its text. */
  private static final TreeMap<Path, String> PAGES = pages();

  private static TreeMap<Path, String> pages() {
    var pages = new TreeMap<Path, String>();
    texts(HOME.resolve("modules"), ".md", pages::put);
    pages.put(HOME.resolve("README.md"), read(HOME.resolve("README.md")));
    return pages;
  }

  private static void texts(Path folder, String ending, BiConsumer<Path, String> each) {
    try (Stream<Path> files = Files.walk(folder)) {
      files
          .filter(file -> file.toString().endsWith(ending))
          .filter(file -> !file.toString().contains("/target/"))
          .forEach(file -> each.accept(file, read(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Visits each code block in this language, with the page that contains it. */
  private static void blocks(String language, BiConsumer<Path, String> each) {
    PAGES.forEach(
        (page, text) ->
            BLOCK
                .matcher(text)
                .results()
                .filter(block -> block.group(1).equals(language))
                .forEach(block -> each.accept(page, block.group(2))));
  }

  @Test
  void everyLinkLeadsToAFileOrHeading() {
    var dead = new ArrayList<String>();
    PAGES.forEach(
        (page, text) ->
            LINK.matcher(BLOCK.matcher(text).replaceAll(""))
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.matches("https?://.*") && !leads(page, link))
                .forEach(link -> dead.add(HOME.relativize(page) + ": " + link)));
    assertThat(dead).isEmpty();
  }

  /** The site's navigation is made from the first page. */
  @Test
  void everyDependencyOnTroupeHasTheVersionOfThisBuild() {
    var revision = Pattern.compile("<revision>(.+)<").matcher(read(HOME.resolve("pom.xml")));
    assertThat(revision.find()).isTrue();
    var version =
        Pattern.compile(
            "(?:troupe-[a-z-]+(?::|\" % \"|</artifactId><version>)|<troupe\\.version>)(\\d[\\w.-]*)");
    var files = new TreeMap<>(PAGES);
    EXAMPLE_PROJECTS.forEach(it -> files.put(it.resolve("pom.xml"), read(it.resolve("pom.xml"))));
    var found =
        files.entrySet().stream()
            .flatMap(
                it ->
                    version
                        .matcher(it.getValue())
                        .results()
                        .map(m -> entry(it.getKey(), m.group(1))));
    assertThat(found).isNotEmpty().allMatch(it -> it.getValue().equals(revision.group(1)));
  }

  @Test
  void everyPageIsListedOnTheFirstPage() {
    Path first = DOCS.resolve("README.md");
    assertThat(PAGES.keySet())
        .filteredOn(page -> page.startsWith(DOCS) && !page.equals(first))
        .allMatch(
            page -> PAGES.get(first).contains("(" + DOCS.relativize(page) + ")"),
            "listed in " + first);
  }

  private static boolean leads(Path page, String link) {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
    if (!Files.exists(target)) {
      return false;
    }
    return parts.length == 1
        || HEADING
            .matcher(BLOCK.matcher(read(target)).replaceAll(""))
            .results()
            .anyMatch(heading -> anchor(heading.group(1)).equals(parts[1]));
  }

  /** Returns the anchor that GitHub generates for a heading. */
  private static String anchor(String heading) {
    return heading
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N} _-]", "")
        .strip()
        .replace(' ', '-');
  }

  @Test
  void everyPageUsesStandardTerms() {
    var found = new ArrayList<String>();
    PAGES.forEach(
        (page, text) ->
            nonstandardTerms(text).forEach(term -> found.add(HOME.relativize(page) + ": " + term)));
    assertThat(found).as("rewrite these sentences; names from the API go in code spans").isEmpty();
  }

  @Test
  void nonstandardTermsAreFoundAcrossLineBreaksButNotInCode() {
    assertThat(nonstandardTerms("The request is Under\n  way."))
        .containsExactly("'Under way' (use: in flight or in progress)");
    assertThat(nonstandardTerms("Set `patience`, [see](a.md#homes).\n```\nfound-anew\n```\n"))
        .isEmpty();
  }

  private static List<String> nonstandardTerms(String page) {
    String prose =
        CODE_OR_LINK_TARGET
            .matcher(BLOCK.matcher(page).replaceAll(""))
            .replaceAll("_")
            .replaceAll("\\s+", " ");
    return NONSTANDARD_TERMS.entrySet().stream()
        .flatMap(
            term ->
                Pattern.compile("(?i)\\b(" + term.getKey() + ")\\b")
                    .matcher(prose)
                    .results()
                    .map(match -> "'%s' (use: %s)".formatted(match.group(), term.getValue())))
        .sorted()
        .toList();
  }

  @Test
  void everyPatternIsCreditedToASource() {
    String sources = read(DOCS.resolve("reference/sources.md"));
    assertThat(Catalog.rows())
        .allSatisfy(row -> assertThat(sources).contains("/" + anchor(row.pattern()) + ".md)"));
  }

  private static boolean isExample(Path file) {
    return file.toString()
        .matches(".*/(src/test/java/.*/example|modules/(examples|spring-example)/src)/.*");
  }

  @Test
  void everyJavaExampleIsPartOfATest() {
    var sources = new ArrayList<String>();
    texts(
        HOME.resolve("modules"),
        ".java",
        (file, text) -> {
          if (isExample(file)) {
            sources.add(text);
          }
        });
    var strange = new ArrayList<String>();
    blocks(
        "java",
        (page, code) -> {
          if (sources.stream().noneMatch(source -> contains(source, code))) {
            strange.add(HOME.relativize(page) + ":\n" + code);
          }
        });
    assertThat(strange).as("code that is not in any test package named 'example'").isEmpty();
  }

  @Test
  void noJavaExampleUsesAnInternalType() {
    var internal = new ArrayList<String>();
    texts(
        HOME.resolve("modules"),
        ".java",
        (file, source) -> {
          if (isExample(file)) {
            blocks(
                "java",
                (page, code) ->
                    internal.addAll(
                        contains(source, code) ? internalTypes(source, code) : List.of()));
          }
        });
    assertThat(internal).as("use public API in the manual, or make these types public").isEmpty();
  }

  @Test
  void exampleProjectUsesNoInternalType() {
    for (Path project : EXAMPLE_PROJECTS) {
      texts(
          project.resolve("src"),
          ".java",
          (file, source) -> assertThat(internalTypes(source, source)).as("%s", file).isEmpty());
    }
  }

  @Test
  void internalTypeIsFoundOnlyWhereTheExampleNamesIt() {
    String imports = "import dev.troupe.core.settings.Keys;\nimport dev.troupe.core.Bytes;\n";
    assertThat(internalTypes(imports, "new Keys(config); Bytes.of(text);"))
        .containsExactly("dev.troupe.core.settings.Keys");
    assertThat(internalTypes(imports, "Bytes.of(text);")).isEmpty();
  }

  /** Returns the imports of the source that are not public API and that the code names. */
  private static List<String> internalTypes(String source, String code) {
    return IMPORT
        .matcher(source)
        .results()
        .filter(
            it ->
                Pattern.compile("\\b" + it.group(2).replaceFirst(".*\\.", "") + "\\b")
                    .matcher(code)
                    .find())
        .map(it -> it.group(1) + it.group(2).replace('.', '$'))
        .filter(name -> !Signatures.isOffered(Signatures.load(name)))
        .toList();
  }

  /** The code may be indented less in the page than in the source. */
  private static boolean contains(String source, String code) {
    return Stream.of(0, 2, 4, 6, 8, 10, 12)
        .anyMatch(by -> ("\n" + source).contains("\n" + moved(code, by)));
  }

  private static String moved(String code, int by) {
    return code.lines()
        .map(line -> line.isEmpty() ? "\n" : " ".repeat(by) + line + "\n")
        .reduce("", String::concat);
  }

  /**
   * Each settings block is part of a file that is in use, or a node accepts it. {@code
   * ManualScriptsTest} runs the blocks that are scripts.
   */
  @Test
  void everySettingExists() {
    var files = new ArrayList<String>();
    texts(HOME.resolve("conf"), ".conf", (file, text) -> files.add(text));
    files.add(APPLICATION);
    blocks(
        "hocon",
        (page, settings) -> {
          if (files.stream().noneMatch(file -> file.contains(settings))
              && !ConfigFactory.parseString(settings).root().containsKey("workload")) {
            NodeConfig.over(withoutPlugins(ConfigFactory.parseString(settings)));
          }
        });
  }

  /** Removes the user-named sections of extra plugins, after checking that their classes exist. */
  private static Config withoutPlugins(Config settings) {
    var left = settings;
    for (String section : settings.root().keySet()) {
      if (settings.hasPath(section + ".class")) {
        assertThatNoException()
            .isThrownBy(() -> Class.forName(settings.getString(section + ".class")));
        left = left.withoutPath(section);
      }
    }
    return left;
  }

  /** The first example must run when it is copied as it is. */
  @Test
  void manualShowsAWholeApplication() {
    assertThat(read(DOCS.resolve("guides/set-up.md")))
        .contains("```hocon\n" + APPLICATION + "```")
        .contains(
            "```java\n"
                + read(Path.of("../runtime/starter/src/test/java/com/example/LeaderJob.java"))
                + "```");
  }

  @Test
  void everyDocumentedCommandParses() {
    var wrong = new ArrayList<String>();
    var scenarios = Scripts.names(HOME.resolve("conf/scenarios"));
    var commandLine = Troupe.commandLine();
    PAGES.forEach(
        (page, text) ->
            TYPED
                .matcher(text)
                .results()
                .forEach(
                    command -> {
                      String[] words = words(command.group(1));
                      try {
                        commandLine.parseArgs(words);
                      } catch (ParameterException e) {
                        wrong.add("%s: %s".formatted(command.group(), e.getMessage()));
                      }
                      if (words[0].equals("run")
                          && !words[1].matches("[A-Z]+") // a placeholder
                          && !text.contains("Save this as `" + words[1] + "`")
                          && !scenarios.contains(words[1])) {
                        wrong.add(command.group() + ": there is no such scenario");
                      }
                    }));
    assertThat(wrong).isEmpty();
  }

  private static String[] words(String typed) {
    return WORD.matcher(typed)
        .results()
        .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
        .toArray(String[]::new);
  }

  @Test
  void everyMessageInTheJournalsTroubleshootingTableIsInItsSource() {
    Path module = HOME.resolve("modules/patterns/cluster-journal");
    var source = new StringBuilder();
    texts(module.resolve("src/main"), ".java", (file, text) -> source.append(text));
    String page = read(DOCS.resolve("operate/stuck-work.md"));
    String table = page.substring(page.indexOf("## Errors of the journal"));
    assertThat(
            Pattern.compile("(?m)^\\| `([^`]+)`").matcher(table).results().map(row -> row.group(1)))
        .isNotEmpty()
        .allMatch(message -> source.indexOf(message) >= 0);
  }

  @Test
  void everyScenarioIsListed() {
    String page = read(DOCS.resolve("test/scenarios.md"));
    assertThat(Scripts.names(HOME.resolve("conf/scenarios")))
        .allSatisfy(name -> assertThat(page).contains("[`" + name + "`]"));
  }

  /** Patterns are linked by the names that {@code troupe patterns} lists. */
  @Test
  void everyPatternIsOneClickFromTheReadme() {
    List<String> linked =
        LINK.matcher(read(HOME.resolve("README.md"))).results().map(MatchResult::group).toList();
    assertThat(Catalog.told())
        .isNotEmpty()
        .allSatisfy(
            pattern ->
                assertThat(linked)
                    .as(pattern.name())
                    .anyMatch(l -> l.endsWith("/" + anchor(pattern.name()) + ".md)")));
  }

  /** The live page describes each pattern in the same words as the manual. */
  @Test
  void everyCatalogRowMatchesTheManual() {
    assertThat(Catalog.rows())
        .allSatisfy(
            row ->
                assertThat(plain(read(DOCS.resolve("patterns/" + anchor(row.pattern()) + ".md"))))
                    .startsWith(
                        "# %s The failure. %s %s "
                            .formatted(row.pattern(), row.failure(), row.remedy())));
  }

  private static String plain(String page) {
    return page.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
        .replaceAll("[`*]", "")
        .replaceAll("\\s+", " ");
  }

  @Test
  void everyCatalogRowNamesAScenario() {
    assertThat(Scripts.names(HOME.resolve("conf/scenarios")))
        .containsAll(Catalog.rows().stream().map(Catalog.Row::scenario).toList());
  }
}
