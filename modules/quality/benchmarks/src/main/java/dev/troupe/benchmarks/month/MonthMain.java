package dev.troupe.benchmarks.month;

import dev.troupe.harness.support.Tooling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Runs an operator's month. The arguments are a new folder, the seed, the number of days, and the
 * failover profile. After a failure it exits with 1 and keeps the folder.
 */
public final class MonthMain {

  /** A shorter run starts too few nodes to make up for building a class-data archive. */
  private static final int MIN_DAYS_FOR_ARCHIVE = 5;

  private MonthMain() {}

  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]).toAbsolutePath();
    long seed = Long.parseLong(arguments[1]);
    int days = Integer.parseInt(arguments[2]);
    System.out.printf("Seed %d, %d days, with %s%n", seed, days, arguments[3]);
    var random = new SplittableRandom(seed);
    try {
      run(folder, arguments[3], Operation.schedule(days, random), random);
    } catch (IllegalStateException e) {
      System.err.printf(
          "FAILED with seed %d: %s%nThe nodes' logs and data, and operator.log, are in %s%n",
          seed, e.getMessage(), folder);
      System.exit(1);
    }
    Tooling.deleteFolder(folder);
    System.exit(0);
  }

  /**
   * Ends each day with full redundancy and a clean audit.
   *
   * @throws IllegalStateException if it cannot
   */
  static void run(Path folder, String profile, List<Operation> days, RandomGenerator random)
      throws Exception {
    long start = System.nanoTime();
    try (var pods = new Pods(Files.createDirectories(folder));
        var clients = new Clients(pods)) {
      var cli = new JournalCli(pods, folder);
      var settings = new Settings(profile, Files.createDirectories(folder.resolve("backups")));
      var operator = new Operator(settings, pods, cli, clients, random);
      operator.install();
      int events = clients.audit();
      if (days.size() >= MIN_DAYS_FOR_ARCHIVE) {
        pods.archiveClasses();
      }
      int day = 0;
      for (Operation operation : days) {
        System.out.printf("day %-3d %tT %s%n", ++day, LocalTime.now(), operation.label());
        clients.takeLongestOutage();
        String summary = operator.perform(operation);
        events = clients.audit();
        operator.awaitFullRedundancy();
        System.out.printf(
            "        %s; longest outage of an entity %.1f s; %d events audited%n",
            summary, clients.takeLongestOutage().toMillis() / 1e3, events);
      }
      System.out.printf(
          "%n%s%nPassed in %d s: %d writes acknowledged, %d events audited, %d starts, %d unplanned exits.%n",
          cli.statusText(pods.names().getFirst()),
          Duration.ofNanos(System.nanoTime() - start).toSeconds(),
          clients.acknowledged(),
          events,
          pods.starts(),
          pods.exits());
    }
  }
}
