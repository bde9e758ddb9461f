package dev.troupe.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.Random;

/** All mutants of the project, by pattern. */
public final class MutantCatalog {

  private static final Comparator<Mutant> ORDER = Comparator.comparing(Mutant::name);

  private final List<Mutant> mutants;

  private MutantCatalog(List<Mutant> mutants) {
    this.mutants = mutants.stream().sorted(ORDER).toList();
  }

  /**
   * Reads {@code src/test/mutants/PATTERN/NAME.patch} of all modules.
   *
   * @param root the project's root directory
   * @throws MutantException for the first patch that cannot be read
   */
  public static MutantCatalog of(Path root) {
    var found = new ArrayList<Mutant>();
    for (Path module : Modules.of(root).values()) {
      Path folder = module.resolve("src/test/mutants");
      if (Files.isDirectory(folder)) {
        for (Path pattern : Modules.list(folder)) {
          for (Path file : Modules.list(pattern)) {
            found.add(MutantFile.read(file, root.relativize(module)));
          }
        }
      }
    }
    if (found.isEmpty()) {
      throw new MutantException(
          "there are no patches in src/test/mutants of any module in %s: mutants need the project's sources"
              .formatted(root.resolve("modules")));
    }
    return new MutantCatalog(found);
  }

  /** Returns all mutants, sorted by pattern and name. */
  public List<Mutant> all() {
    return mutants;
  }

  /** Returns the patterns' directory names. */
  public List<String> patterns() {
    return mutants.stream().map(Mutant::folder).distinct().toList();
  }

  /**
   * Returns the mutants of a pattern or the mutant with this name, or an empty list. Former names
   * are accepted too.
   *
   * @param wanted {@code fencing-token}, {@code "Fencing Token"} or {@code fencing-token/NAME}
   */
  public List<Mutant> named(String wanted) {
    Properties renamed = renamed();
    String name = renamed.getProperty(wanted, wanted);
    String folder = renamed.getProperty(Mutant.slug(wanted), Mutant.slug(wanted));
    return mutants.stream()
        .filter(m -> m.name().equals(name) || m.folder().equals(folder))
        .toList();
  }

  /** Returns the current name for each former name of a mutant or a pattern's directory. */
  static Properties renamed() {
    try (var in = MutantCatalog.class.getResourceAsStream("renamed.properties")) {
      var names = new Properties();
      names.load(in);
      return names;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a random sample of at most {@code size} mutants, determined by the seed. */
  public static List<Mutant> sample(List<Mutant> of, int size, long seed) {
    var drawn = new ArrayList<>(of);
    Collections.shuffle(drawn, new Random(seed));
    return drawn.stream().limit(size).sorted(ORDER).toList();
  }
}
