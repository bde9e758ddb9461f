package dev.troupe.cli.mutation;

import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.OutputPaths;
import dev.troupe.mutants.Mutant;
import dev.troupe.mutants.MutantCatalog;
import dev.troupe.mutants.MutantRunner;
import dev.troupe.mutants.MutantRunner.Result;
import dev.troupe.mutants.Table;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.text.SpellingSuggestion;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "mutants",
    description =
        "Applies known bugs to copies of the code, and verifies that the designated test or sweep"
            + " catches each.",
    footer =
        "%nExit codes: 0 all were caught, 1 at least one was not, 2 bad input, 70 a defect in Troupe.")
public final class MutantsCommand implements Callable<Integer> {

  @Spec CommandSpec spec;

  private PrintWriter out;

  @Parameters(
      paramLabel = "PATTERN",
      arity = "0..*",
      description = "run only these patterns or mutants, named as --list shows them")
  List<String> wanted = List.of();

  @Option(names = "--list", description = "list the mutants without running them")
  boolean list;

  @Option(names = "--sample", paramLabel = "N", description = "run a random sample of this size")
  Integer sample;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "the seed of the sample; by default it changes daily")
  Long seed;

  @Option(names = "--json", paramLabel = "FILE", description = "write the results as JSON")
  Path json;

  @Override
  public Integer call() {
    if (json != null) {
      OutputPaths.file(spec, "--json", json);
    }
    out = spec.commandLine().getOut();
    List<Mutant> mutants = chosen(MutantCatalog.of(Installation.folder()));
    int code = list ? listed(mutants) : runAndReport(mutants);
    out.flush();
    return code;
  }

  /** Returns the requested mutants without duplicates, or all if none was named. */
  private List<Mutant> chosen(MutantCatalog catalog) {
    var chosen = new LinkedHashSet<Mutant>();
    for (String name : wanted) {
      var named = catalog.named(name);
      if (named.isEmpty()) {
        throw new ParameterException(spec.commandLine(), unknown(name, catalog.patterns()));
      }
      chosen.addAll(named);
    }
    List<Mutant> all = wanted.isEmpty() ? catalog.all() : List.copyOf(chosen);
    if (sample == null) {
      return all;
    }
    if (sample < 1) {
      throw new ParameterException(spec.commandLine(), "--sample: 1 or more, not " + sample);
    }
    long drawnBy = seed == null ? LocalDate.now().toEpochDay() : seed;
    out.printf("a sample of %d, --seed %d%n", Math.min(sample, all.size()), drawnBy);
    return MutantCatalog.sample(all, sample, drawnBy);
  }

  private static String unknown(String name, List<String> known) {
    return "there is no pattern or mutant '%s'%s; there are: %s"
        .formatted(name, SpellingSuggestion.hint(name, known), String.join(", ", known));
  }

  private int listed(List<Mutant> mutants) {
    String pattern = "";
    for (Mutant mutant : mutants) {
      pattern = headed(mutant, pattern);
      out.print(Table.row(mutant));
    }
    out.printf("%n%d mutants%n", mutants.size());
    return ExitCode.OK;
  }

  private int runAndReport(List<Mutant> mutants) {
    Path folder = Installation.newRun("mutants");
    out.print(Table.head());
    long begin = System.nanoTime();
    List<Result> results = runAll(mutants, new MutantRunner(Installation.folder(), folder));
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    Path markdown = folder.resolve("mutants.md");
    Table.writeMarkdown(results, markdown);
    Path machines = json == null ? folder.resolve("mutants.json") : json;
    Table.writeJson(results, machines);
    long caught = results.stream().filter(one -> one.verdict().isCaught()).count();
    out.printf("%n%d of %d caught, in %d s%n", caught, results.size(), took.toSeconds());
    out.println("table:  " + markdown.toAbsolutePath());
    out.println("json:   " + machines.toAbsolutePath());
    out.println("logs:   " + folder.toAbsolutePath());
    return caught == results.size() ? ExitCode.OK : Outcome.BROKEN;
  }

  /** Prints the results in catalog order, as they become available. */
  private List<Result> runAll(List<Mutant> mutants, MutantRunner runner) {
    return runner.runAll(
        mutants,
        i -> {
          headed(mutants.get(i), i == 0 ? "" : mutants.get(i - 1).pattern());
          waiting("  %d/%d  %s ...".formatted(i + 1, mutants.size(), mutants.get(i).name()));
        },
        result -> {
          waiting("");
          out.print(Table.row(result));
          out.flush();
        });
  }

  /** Prints a heading before the first mutant of each pattern. */
  private String headed(Mutant mutant, String before) {
    if (!mutant.pattern().equals(before)) {
      out.println(Ansi.AUTO.string("@|bold " + mutant.pattern() + "|@"));
    }
    return mutant.pattern();
  }

  /** Prints a progress line that is later overwritten, in a terminal only. */
  private void waiting(String text) {
    if (Ansi.AUTO.enabled()) {
      out.printf("\r%-98s\r%s", "", text);
      out.flush();
    }
  }
}
