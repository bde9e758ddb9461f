package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.cfg.PackageVersion;
import dev.troupe.mutants.Modules;
import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Version;
import org.junit.jupiter.api.Test;

/**
 * Checks that the public API, listed in {@code public-api.txt}, stays available.
 *
 * <p>An addition fails the test once, which prints the command that adds it to the list. To remove
 * an entry deliberately, delete it from the list by hand.
 */
class PublicApiTest {

  private static final Path LIST = Path.of("src/test/resources/public-api.txt");
  private static final Path NEW_LIST = Path.of("target/public-api.txt");

  @Test
  void releasedApiIsNeverRemovedOrChanged() throws IOException {
    var listed = new TreeSet<>(Files.readAllLines(LIST));
    SortedSet<String> offered = PublicApi.lines();

    assertThat(without(listed, offered).stream().filter(line -> !isInherited(line, offered)))
        .as("of %s this is gone, or another now: others' programs break. Bring it back", LIST)
        .isEmpty();
    List<String> added = without(offered, listed);
    assertThat(added.stream().filter(line -> mustBeWritten(line, listed)).toList())
        .as("others implement these types, and lack the new methods: give them a default")
        .isEmpty();
    listed.addAll(offered);
    Files.write(NEW_LIST, listed);
    assertThat(added)
        .as("this is new. To offer it: cp modules/cli/%s modules/cli/%s", NEW_LIST, LIST)
        .isEmpty();
  }

  /** Returns whether a line "A is a B" holds directly or through other supertypes. */
  private static boolean isInherited(String line, SortedSet<String> offered) {
    String[] types = line.split(" is a ");
    String prefix = types[0] + " is a ";
    return offered.contains(line)
        || types.length == 2
            && offered.stream()
                .filter(it -> it.startsWith(prefix))
                .anyMatch(
                    it ->
                        isInherited(it.substring(prefix.length()) + " is a " + types[1], offered));
  }

  private static List<String> without(SortedSet<String> lines, SortedSet<String> others) {
    return lines.stream().filter(line -> !others.contains(line)).toList();
  }

  /** Returns whether this is a new abstract method, which would break existing implementations. */
  private static boolean mustBeWritten(String line, SortedSet<String> listed) {
    String type = line.split("[: ]", 2)[0];
    return line.contains(": abstract ")
        && Stream.of("interface", "class").anyMatch(kind -> listed.contains(type + " " + kind))
        && Signatures.mayBeExtended(Signatures.load("dev.troupe." + type));
  }

  @Test
  void publicApiExposesNoInternalType() throws IOException {
    var names = Pattern.compile("\\bdev\\.troupe(\\.[\\w$]+)+");
    for (Class<?> type : Signatures.types()) {
      var internal =
          Signatures.members(type).stream()
              .flatMap(member -> names.matcher(Signatures.generic(member)).results())
              .map(found -> found.group())
              .filter(name -> !name.startsWith(type.getName()))
              .filter(name -> !Signatures.isOffered(Signatures.load(name)))
              .collect(Collectors.toCollection(TreeSet::new));
      assertThat(internal)
          .as("%s is offered to others, and so must be what it gives and takes", type)
          .isEmpty();
    }
  }

  @Test
  void bomHasTheVersionsOfPekkoAndJacksonThatTheBuildUses() throws IOException {
    String bom = Files.readString(Path.of("../bom/pom.xml"));
    assertThat(bom)
        .containsPattern("pekko-bom_2.13</artifactId>\\s+<version>%s<".formatted(Version.current()))
        .containsPattern(
            "jackson-bom</artifactId>\\s+<version>%s<".formatted(PackageVersion.VERSION));
  }

  @Test
  void bomNamesEveryLibrary() throws IOException {
    var published = new ArrayList<String>();
    for (var module : Modules.of(ProjectCopy.HOME).entrySet()) {
      String pom = Files.readString(module.getValue().resolve("pom.xml"));
      if (pom.contains("<module.name>") && !pom.contains("<maven.javadoc.skip>true<")) {
        published.add(module.getKey());
      }
    }

    assertThat(Signatures.libraries()).containsExactlyElementsOf(published);
  }

  /** Reads the sources, so that it does not depend on what {@link Signatures} finds. */
  @Test
  void everyTypeThatIsMarkedAsApiIsListed() throws IOException {
    var mark = Pattern.compile("(?m)^@API\\(status = API.Status.(?!INTERNAL)");
    var marked = new ArrayList<String>();
    for (Path module : Modules.of(ProjectCopy.HOME).values()) {
      Path root = module.resolve("src/main/java/dev/troupe");
      try (Stream<Path> files = Files.isDirectory(root) ? Files.walk(root) : Stream.empty()) {
        for (Path file : files.filter(it -> it.toString().matches(".*/\\w+\\.java")).toList()) {
          if (mark.matcher(Files.readString(file)).find()) {
            marked.add(root.relativize(file).toString().replace(".java", "").replace('/', '.'));
          }
        }
      }
    }

    assertThat(marked)
        .isNotEmpty()
        .isSubsetOf(Files.readAllLines(LIST).stream().map(it -> it.split(" ", 2)[0]).toList());
  }
}
