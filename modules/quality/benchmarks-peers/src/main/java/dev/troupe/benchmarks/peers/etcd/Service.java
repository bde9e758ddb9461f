package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.peers.contest.Contestant;
import dev.troupe.benchmarks.peers.contest.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A running coordination service, with a client library that is connected to its leader. */
abstract class Service implements Contestant {

  static final String HOST = ApplicationJvm.host(1);
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  final Servers servers;
  private final String name;
  private final String jvmOptions;
  private final Map<Workload, List<ClosedLoop.Client>> clients = new HashMap<>();

  Service(String name, String jvmOptions, Path folder) throws IOException {
    this.name = name;
    this.jvmOptions = jvmOptions;
    this.servers = new Servers(folder);
  }

  /** Waits for a leader, and directs all further requests to it. */
  abstract void findLeader() throws Exception;

  @Override
  public String name() {
    return name;
  }

  @Override
  public String jvmOptions() {
    return jvmOptions;
  }

  @Override
  public List<ProcessHandle> processes() {
    return servers.handles();
  }

  @Override
  public List<ProcessHandle> processesWithClients() {
    return Stream.concat(processes().stream(), Stream.of(ProcessHandle.current())).toList();
  }

  @Override
  public void awaitReady() throws Exception {
    findLeader();
    if (this instanceof Work.Keys keys) {
      Work.fill(keys);
    }
  }

  @Override
  public Measured run(Workload workload, Duration time) throws Exception {
    findLeader();
    var connected = clients.computeIfAbsent(workload, any -> new ArrayList<>());
    while (connected.size() < workload.clients()) {
      connected.add(Work.client(this, workload));
    }
    return ClosedLoop.run(connected, time);
  }
}
