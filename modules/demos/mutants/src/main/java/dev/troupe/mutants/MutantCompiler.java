package dev.troupe.mutants;

import com.github.difflib.patch.AbstractDelta;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles a mutant into a scratch directory.
 *
 * <p>It compiles the patch's whole module, because constants are inlined into the classes that use
 * them, and a class compiled alone may no longer link with its neighbors. Other modules are not
 * compiled.
 */
public final class MutantCompiler {

  /** The patch does not apply to the sources. */
  static final class Misfit extends Exception {
    private static final long serialVersionUID = 1;

    Misfit(String message) {
      super(message);
    }
  }

  /** The mutated sources do not compile. */
  static final class Uncompilable extends Exception {
    private static final long serialVersionUID = 1;

    Uncompilable(String message) {
      super(message);
    }
  }

  private MutantCompiler() {}

  /** Returns why the patch no longer applies, or an empty string if it does. */
  public static String misfit(Path root, Mutant mutant) {
    try {
      for (Mutant.Change change : mutant.changes()) {
        patched(root, change);
      }
      return "";
    } catch (Misfit misfit) {
      return misfit.getMessage();
    }
  }

  /**
   * @param scratch an empty directory for the patched sources and the module's classes
   * @return the directory of the classes
   */
  static Path mutate(Path root, Mutant mutant, Path scratch) throws Misfit, Uncompilable {
    var module = new BuiltModule(root, mutant.module());
    try {
      var sources = new ArrayList<Path>();
      try (Stream<Path> files = Files.walk(module.sources())) {
        files.filter(file -> file.toString().endsWith(".java")).sorted().forEach(sources::add);
      }
      for (Mutant.Change change : mutant.changes()) {
        JavaText mutated = patched(root, change);
        Path copy = scratch.resolve("src").resolve(module.sources().relativize(in(root, change)));
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, mutated.toString());
        sources.set(sources.indexOf(in(root, change)), copy);
      }
      return compile(module, sources, Files.createDirectories(scratch.resolve("classes")));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the mutant cannot be made in %s: %s".formatted(scratch, e), e);
    }
  }

  private static Path in(Path root, Mutant.Change change) {
    return root.resolve(change.source());
  }

  /** Each hunk must match exactly once: line numbers shift, and a wrong match is another bug. */
  private static JavaText patched(Path root, Mutant.Change change) throws Misfit {
    JavaText source;
    try {
      source = new JavaText(Files.readString(in(root, change)));
    } catch (IOException e) {
      throw new Misfit("%s cannot be read: %s".formatted(change.source(), e));
    }
    for (AbstractDelta<String> hunk : change.patch().getDeltas()) {
      var before = new JavaText(String.join("\n", hunk.getSource().getLines()));
      int matches = source.occurrences(before);
      if (matches != 1) {
        throw new Misfit(
            "the hunk for line %d matches %d times in %s"
                .formatted(hunk.getSource().getPosition() + 1, matches, change.source()));
      }
      source = source.replace(before, new JavaText(String.join("\n", hunk.getTarget().getLines())));
    }
    return source;
  }

  private static Path compile(BuiltModule module, List<Path> sources, Path classes)
      throws IOException, Uncompilable {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    if (javac == null) {
      throw new MutantException(
          "%s has no compiler: run it with a JDK".formatted(System.getProperty("java.home")));
    }
    String classPath =
        module.classPath().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    var options = new ArrayList<String>();
    Collections.addAll(options, "-d", classes.toString(), "-cp", classPath, "-g", "-parameters");
    Collections.addAll(options, "--release", module.release(), "-proc:none", "-nowarn");
    var said = new DiagnosticCollector<JavaFileObject>();
    try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, null)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      if (!javac.getTask(null, files, said, options, null, units).call()) {
        throw new Uncompilable(errors(said));
      }
    }
    return classes;
  }

  /** Formats one compiler error per line, with file and line number. */
  private static String errors(DiagnosticCollector<JavaFileObject> said) {
    return said.getDiagnostics().stream()
        .filter(one -> one.getKind() == Diagnostic.Kind.ERROR)
        .map(
            one ->
                "%s:%d: %s"
                    .formatted(
                        one.getSource() == null
                            ? ""
                            : Path.of(one.getSource().toUri()).getFileName(),
                        one.getLineNumber(),
                        one.getMessage(Locale.ROOT)))
        .collect(Collectors.joining("\n"));
  }
}
