package dev.troupe.cli.up;

import dev.troupe.cli.catalog.Catalog;
import dev.troupe.cli.catalog.Dashboards;
import dev.troupe.cli.install.ClassData;
import dev.troupe.cli.project.Project;
import dev.troupe.cli.support.DurationConverter;
import dev.troupe.cli.support.Installation;
import dev.troupe.cli.support.OutputPaths;
import dev.troupe.cli.support.Progress;
import dev.troupe.cli.support.StartLimit;
import dev.troupe.harness.cluster.ClusterSpec;
import dev.troupe.harness.cluster.ClusterWorld;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.events.NotableEvents;
import dev.troupe.reports.live.LivePage;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.Clusters;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Scene;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "up",
    description = "Starts a cluster on this machine and runs until Ctrl-C.",
    footer =
        "%nExit codes with --chaos: 0 the cluster recovered after each sequence, 1 it"
            + " did not, 2 bad input, 70 an internal error.")
public final class UpCommand implements Callable<Integer> {

  private static final int MAX_NODES = 50;
  private static final Duration WITHIN = Duration.ofSeconds(60);

  @Spec CommandSpec spec;

  @Parameters(
      paramLabel = "SCRIPT",
      arity = "0..1",
      description =
          "the name or path of a script: starts its nodes and clients, and leaves the faults to you")
  String script;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "the number of nodes; with --shop, in addition to one node per service; default 3, or the script's")
  Integer nodes;

  @Option(
      names = "--black-friday",
      description =
          "run a shop with customers, and show its heartbeats, phi, gossip, hints and sagas")
  boolean blackFriday;

  @Option(
      names = "--shop",
      description = "run the shop demo: orders as sagas, with stock, payments and shipping")
  boolean shop;

  @Option(
      names = "--failover",
      description =
          "with --shop: each service runs on any node, and fails over when that node is lost")
  boolean moving;

  @Option(
      names = "--store",
      description = "run the key-value store, with three replicas of each key")
  boolean store;

  @Option(names = "--registers", description = "run registers: a key-value map on a replicated log")
  boolean registers;

  @Option(
      names = "--coordination",
      description = "run the coordination service: leases, locks, keys, job queues and rate limits")
  boolean coordination;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description =
          "keep the nodes' data in this folder, and reuse existing data; default a new folder")
  Path data;

  @Option(
      names = "--chaos",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "issue random crash, restart, pause and resume commands for this long, such as "
              + "10m; after each sequence, the running nodes must form one cluster again")
  Duration atRandom;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "with --chaos, the seed for the commands; default 1")
  Long seed;

  @Option(
      names = "--recovery-timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "with --chaos, how long the cluster may take to recover; default 60s, allow "
              + "more on a busy machine")
  Duration within;

  @Mixin StartLimit startLimit;

  @Override
  public Integer call() {
    rejectIf(
        nodes != null && (nodes < 1 || nodes > MAX_NODES),
        "--nodes: 1 to %d, not %d".formatted(MAX_NODES, nodes));
    rejectIf(
        atRandom == null && (seed != null || within != null),
        "--seed and --recovery-timeout go with --chaos: nothing else is random");
    OptionalInt delegated =
        script == null ? OptionalInt.empty() : Project.runThereIfNeeded(spec, script);
    if (delegated.isPresent()) {
      return delegated.getAsInt();
    }
    Launch play = launch();
    Job job = play.job();
    rejectIf(
        job.application().isPresent() && job.schema().isPresent() && data != null,
        blackFriday
            ? "--data does not go with --black-friday: its payments are kept only in memory"
            : "--data does not go with this script: its shared database is kept only in memory");
    int size = play.script().nodes();
    rejectIf(
        size < job.fewest() && !job.isUsers(),
        "--nodes: this needs %d at least, not %d".formatted(job.fewest(), size));
    Path folder =
        data == null ? Installation.newRun("up") : OutputPaths.folder(spec, "--data", data);
    PrintWriter out = spec.commandLine().getOut();
    var progress = new Progress(out);
    ClusterSpec cluster =
        Clusters.spec(folder, play.side())
            .withStartLimit(startLimit.limit)
            .withArchiveCache(ClassData.of(job, progress));
    try (Scene scene = Clusters.open(cluster, job, progress, new SplittableRandom());
        LivePage page = LivePage.open(Catalog.told())) {
      var world = (ClusterWorld) scene.world();
      Optional<TrafficSwitch> traffic =
          Optional.of(traffic(world, page, out)).filter(it -> play.hasTraffic());
      var console = new Console(world, out, traffic, () -> System.exit(0));
      world.onTrace(new EventPrinter(new NotableEvents(job.marks(), job.group().orElse("")), out));
      page.show(world, about(world, play, traffic));
      world.start();
      introduce(world, play, folder, page, console);
      traffic.ifPresent(it -> it.start(play.clients(scene)));
      if (atRandom != null) {
        return playAtRandom(world, console, out);
      }
      console.readFrom(System.in);
      world.run();
      return ExitCode.OK;
    }
  }

  private static TrafficSwitch traffic(ClusterWorld world, LivePage page, PrintWriter out) {
    Consumer<String> status =
        line -> {
          page.say(line);
          out.println(line);
          out.flush();
        };
    return new TrafficSwitch(world, status);
  }

  private void rejectIf(boolean invalid, String message) {
    if (invalid) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private int playAtRandom(ClusterWorld world, Console console, PrintWriter out) {
    long drawn = seed == null ? 1 : seed;
    var play = new RandomFaultRun(world, console, drawn, within == null ? WITHIN : within, out);
    return play.play(atRandom) ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private Launch launch() {
    var asked = new ArrayList<DemoCluster>();
    rejectIf(moving && !shop, "--failover goes with --shop");
    if (blackFriday) {
      asked.add(DemoCluster.BLACK_FRIDAY);
    }
    if (shop) {
      asked.add(moving ? DemoCluster.MOVING_SHOP : DemoCluster.SHOP);
    }
    if (store) {
      asked.add(DemoCluster.STORE);
    }
    if (registers) {
      asked.add(DemoCluster.REGISTERS);
    }
    if (coordination) {
      asked.add(DemoCluster.COORDINATION);
    }
    rejectIf(
        asked.size() > 1,
        "--black-friday, --shop, --store, --registers and --coordination: give one of them");
    if (script == null) {
      var demo = asked.isEmpty() ? DemoCluster.INVOICES : asked.getFirst();
      return demo.launch(nodes == null ? 3 : nodes);
    }
    rejectIf(!asked.isEmpty(), "give either a script or the flag of a demo, not both");
    Script named = Scripts.named(script, Installation.scenarios());
    return Launch.of(nodes == null ? named : named.withNodes(nodes));
  }

  private static LivePage.About about(
      ClusterWorld world, Launch play, Optional<TrafficSwitch> traffic) {
    Job job = play.job();
    var addresses = new TreeMap<String, URI>();
    world.nodes().forEach(node -> addresses.put(node, world.http(node)));
    return new LivePage.About(
        play.title(),
        job.group().orElse(""),
        addresses,
        job.marks().unlisted("pre-candidate"),
        play.pattern(),
        Dashboards.of(play.side()),
        Optional.of(
            new LivePage.ByHand(
                play::byHand,
                Installation.command() + " run by-hand.conf",
                traffic.map(it -> it::set))));
  }

  private static void introduce(
      ClusterWorld world, Launch play, Path folder, LivePage page, Console console) {
    PrintWriter out = console.out();
    out.println();
    for (String node : world.nodes()) {
      out.printf("  %-8s %s  process %d%n", node, world.http(node), world.pid(node).orElse(-1L));
    }
    out.println();
    out.print(play.hints(world.http("node-1")));
    out.printf(
        """
        See it, and break it:  %s
        Files:  %s
        %s
        Ctrl-C ends all of it.

        """,
        page.address(), folder.toAbsolutePath(), console.help());
    out.flush();
  }
}
