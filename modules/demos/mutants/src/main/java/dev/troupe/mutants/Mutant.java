package dev.troupe.mutants;

import com.github.difflib.patch.Patch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A realistic bug, stored as a patch.
 *
 * @param name the pattern's directory and the file's name, such as {@code
 *     fencing-token/token-not-in-snapshot}
 * @param pattern the pattern whose guarantee it breaks, as the catalog names it
 * @param breaks the bug in one sentence
 * @param hangs the time after which a hanging killer counts as having caught it; empty if a hang
 *     proves nothing
 * @param module the module whose sources it changes
 * @param file the patch
 */
public record Mutant(
    String name,
    String pattern,
    String breaks,
    Killer killer,
    Optional<Duration> hangs,
    String module,
    Path file,
    List<Change> changes) {

  /**
   * The changes to one source file.
   *
   * @param source relative to the project's root directory
   */
  public record Change(Path source, Patch<String> patch) {}

  /** Returns a pattern's directory name: {@code fencing-token} for {@code Fencing Token}. */
  static String slug(String pattern) {
    return pattern.strip().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }

  /** Returns the directory part of the name. */
  public String folder() {
    return name.substring(0, name.indexOf('/'));
  }

  /** Returns the file part of the name. */
  public String shortName() {
    return name.substring(name.indexOf('/') + 1);
  }
}
