package dev.troupe.benchmarks.peers.contest;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.log.Loopback;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.peers.clusterjournal.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The JVMs of one application, which also run its {@link Clients}. */
public final class Application implements Contestant {

  private final Build build;
  private final List<ChildJvm> jvms;
  private int runs;

  private Application(Build build, List<ChildJvm> jvms) {
    this.build = build;
    this.jvms = List.copyOf(jvms);
  }

  /** Starts three voters. Each has a subfolder with its number. */
  public static Application cluster(Build build, Class<?> main, Path folder, String settings)
      throws IOException {
    String voters =
        "troupe.voters = [\"%s\", \"%s\", \"%s\"]\n"
            .formatted(ApplicationJvm.host(1), ApplicationJvm.host(2), ApplicationJvm.host(3));
    int port = Loopback.freePorts(1).getFirst();
    var launcher = new ApplicationJvm(main, build.flags());
    var jvms = new ArrayList<ChildJvm>();
    for (int number = 1; number <= 3; number++) {
      jvms.add(
          launcher.start(
              number, port, folder.resolve(Integer.toString(number)), voters + settings));
    }
    return new Application(build, jvms);
  }

  /** Starts one JVM, whose argument is the database's URL. */
  public static Application onDatabase(Build build, Class<?> main, Postgres database)
      throws IOException {
    return new Application(build, List.of(new ChildJvm(build.flags(), main, database.url())));
  }

  @Override
  public String name() {
    return build.name();
  }

  @Override
  public String jvmOptions() {
    return build.optionsText();
  }

  @Override
  public List<ProcessHandle> processes() {
    return jvms.stream().map(ChildJvm::handle).toList();
  }

  public List<ChildJvm> jvms() {
    return jvms;
  }

  @Override
  public void awaitReady() throws IOException {
    askAll("ready", Integer.class);
  }

  /** Divides the clients among the JVMs. A single client uses the next JVM in each run. */
  @Override
  public Measured run(Workload workload, Duration time) throws IOException {
    var used = workload.clients() == 1 ? List.of(jvms.get(runs++ % jvms.size())) : jvms;
    for (int i = 0; i < used.size(); i++) {
      used.get(i)
          .tell(
              "run %d %d %s"
                  .formatted(
                      (workload.clients() + i) / used.size(), time.toMillis(), workload.request()));
    }
    List<Measured> shares = answers(used, Measured.class);
    return Measured.of(shares, Collections.max(shares.stream().map(Measured::took).toList()));
  }

  /** Has all JVMs execute a command in parallel. */
  public <T> List<T> askAll(String command, Class<T> reply) throws IOException {
    jvms.forEach(it -> it.tell(command));
    return answers(jvms, reply);
  }

  /** Returns the largest of the JVMs' replies. */
  public double max(String command) throws IOException {
    return Collections.max(askAll(command, Double.class));
  }

  private static <T> List<T> answers(List<ChildJvm> asked, Class<T> type) throws IOException {
    var replies = new ArrayList<T>();
    for (ChildJvm jvm : asked) {
      replies.add(jvm.answer(type));
    }
    return replies;
  }

  @Override
  public void close() {
    jvms.forEach(ChildJvm::close);
  }
}
