package dev.troupe.harness.cluster;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.injection.FaultyDisk;
import dev.troupe.harness.world.WorldException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts the nodes' processes, tracks their readiness, and restarts those that exit. */
final class Supervisor implements AutoCloseable {

  /** Pekko's coordinated shutdown ends the JVM with -1 when the cluster has downed the node. */
  private static final int DOWNED = 255;

  /** The exit code for unusable settings or data, which a restart would not fix. */
  private static final int UNUSABLE = 2;

  private final ClusterSpec spec;
  private final List<Member> members;
  private final WorldLoop loop;
  private final Consumer<TraceEvent> report;
  private final Consumer<String> progress;
  private final ClassPath classPath = ClassPath.ofThisJvm();
  private final Spawner spawner = new Spawner();
  private final Readiness readiness;
  private Optional<Path> archive = Optional.empty();
  private Optional<Path> classList = Optional.empty();
  private Duration begun = Duration.ZERO;
  private boolean watching;
  private boolean started;
  private WorldException failure;
  private boolean closing;

  Supervisor(
      ClusterSpec spec,
      List<Member> members,
      WorldLoop loop,
      Consumer<TraceEvent> report,
      Consumer<String> progress) {
    this.spec = spec;
    this.members = List.copyOf(members);
    this.loop = loop;
    this.report = report;
    this.progress = progress;
    this.readiness = new Readiness(loop);
  }

  ClassPath classPath() {
    return classPath;
  }

  /** Every node maps this class-data archive from now on. */
  void useArchive(Path file) {
    archive = Optional.of(file);
  }

  /** The first node writes the names of the classes that it loads to this file. */
  void recordClasses(Path file) {
    classList = Optional.of(file);
  }

  /** Makes every node started from now on log its messages. */
  void watchMessages() {
    watching = true;
  }

  void startAll() {
    begun = loop.now();
    initial().forEach(this::spawn);
    boolean up =
        loop.runUntil(
            () -> failure != null || initial().stream().allMatch(member -> member.ready),
            spec.startLimit());
    if (failure != null) {
      throw failure;
    }
    if (!up) {
      throw notReady();
    }
    started = true;
    progress.accept("all %d nodes ready after %s".formatted(initial().size(), since(begun)));
  }

  private List<Member> initial() {
    return members.stream().filter(member -> !member.isReserved).toList();
  }

  /** A node joins the cluster before it is ready, because it still has to discover its peers. */
  void see(TraceEvent event) {
    if (event.what().equals("member-up")) {
      members.stream()
          .filter(member -> member.id().equals(event.node()))
          .forEach(m -> m.joined = true);
      if (!started && initial().stream().allMatch(member -> member.joined)) {
        progress.accept("all %d members up after %s".formatted(initial().size(), since(begun)));
      }
    }
  }

  /** Starts a node that is down, with its existing data and with all nodes as seeds. */
  void spawn(Member member) {
    member.folder.create();
    member.folder.writeConfiguration(
        member.node,
        member.settings,
        spec,
        member.address.getHostAddress(),
        members.stream().map(other -> NodeFolder.address(other.address.getHostAddress())).toList(),
        watching);
    NodeProcess process;
    synchronized (this) {
      if (closing) {
        return; // otherwise it would outlive the world
      }
      process =
          new NodeProcess(
              spawner.start(command(member), member.folder.folder(), member.folder.output()));
      member.process = process;
    }
    Duration begin = loop.now();
    member.begun = begin;
    member.ended = null;
    progress.accept(member.id() + " started, process " + process.pid());
    process.onExit(() -> loop.post(() -> exited(member, process)));
    readiness.watch(
        member.http,
        () -> member.process == process,
        () -> {
          member.ready = true;
          progress.accept(member.id() + " ready after " + since(begin));
          report.accept(ClusterWorld.event(member.id(), "node-ready"));
        });
  }

  private List<String> command(Member member) {
    List<String> command = new ArrayList<>();
    command.add(ClassDataArchive.java());
    command.addAll(spec.jvmFlags());
    archive.ifPresent(file -> command.add("-XX:SharedArchiveFile=" + file));
    if (member == members.get(0)) {
      classList.ifPresent(file -> command.add("-XX:DumpLoadedClassList=" + file));
    }
    command.add("-Dtroupe.exit-on-stdin-end=true");
    command.add("-Dtroupe.faulty-clocks=" + member.clocks.sum());
    command.add("-Dtroupe.faulty-disk=" + FaultyDisk.command(member.disk));
    command.add("-cp");
    command.add(archive.isPresent() ? classPath.joined() : ClassPath.inOriginalOrder());
    command.add(spec.mainClass());
    command.add(member.folder.configuration().toString());
    return command;
  }

  private void exited(Member member, NodeProcess process) {
    if (member.process != process) {
      return; // the launcher killed it
    }
    member.release();
    member.trace.writerDied(report);
    int code = process.exitCode();
    if (!started && code != DOWNED) {
      failure = ended(member, code);
      return;
    }
    String end;
    if (code == DOWNED) {
      report.accept(ClusterWorld.event(member.id(), "node-restarted", "reason", "downed"));
      end = member.id() + " was downed by its cluster (exit code 255)";
    } else {
      report.accept(ClusterWorld.event(member.id(), "node-exited", "code", (long) code));
      end =
          "%s exited with code %d (%s): %s"
              .formatted(member.id(), code, member.folder.output(), member.folder.lastLines(1));
    }
    if (code == UNUSABLE) {
      progress.accept(end + "\n          It stays down until it is restarted");
      return;
    }
    Duration pause = member.pauses.after(loop.now().minus(member.begun));
    progress.accept("%s\n          It restarts in %.1f s".formatted(end, pause.toMillis() / 1e3));
    member.ended = process;
    loop.after(
        pause,
        () -> {
          if (member.ended == process) { // otherwise it was crashed or restarted meanwhile
            spawn(member);
          }
        });
  }

  private static WorldException ended(Member member, int code) {
    return new WorldException(
        "%s exited with code %d during startup. The end of its output (%s):\n%s"
            .formatted(member.id(), code, member.folder.output(), member.folder.lastOutput()));
  }

  private WorldException notReady() {
    List<Member> late = initial().stream().filter(member -> !member.ready).toList();
    if (late.isEmpty() || isClosing()) {
      return new WorldException("The cluster was closed while it started");
    }
    Member member = late.get(0);
    return new WorldException(
        ("%s was not ready within %d s: %s/ready never answered 200 (%d of %d nodes are ready)."
                + " A slow machine needs a longer start limit (--start-limit). The end of its output (%s):\n%s")
            .formatted(
                member.id(),
                spec.startLimit().toSeconds(),
                member.http,
                initial().size() - late.size(),
                initial().size(),
                member.folder.output(),
                member.folder.lastOutput()));
  }

  private synchronized boolean isClosing() {
    return closing;
  }

  /** Kills every node at once. Paused nodes are not resumed first, because they would act again. */
  @Override
  public void close() {
    synchronized (this) {
      closing = true;
    }
    List<NodeProcess> running =
        members.stream().map(member -> member.process).filter(p -> p != null).toList();
    running.forEach(NodeProcess::beginKill);
    running.forEach(NodeProcess::kill);
    spawner.close();
    readiness.close();
  }

  private String since(Duration begin) {
    return "%.1f s".formatted(loop.now().minus(begin).toMillis() / 1000.0);
  }
}
