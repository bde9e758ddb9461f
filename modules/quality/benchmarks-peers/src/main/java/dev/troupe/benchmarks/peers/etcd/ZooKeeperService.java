package dev.troupe.benchmarks.peers.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.log.Loopback;
import dev.troupe.benchmarks.peers.contest.Build;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Three ZooKeeper processes, and Curator's mutex with one session per contender. */
final class ZooKeeperService extends Service implements Work.Locks {

  /** The timing of ZooKeeper's sample configuration. It fsyncs by default. */
  private static final String SETTINGS =
      """
      tickTime=2000
      initLimit=10
      syncLimit=5
      admin.enableServer=false
      dataDir=%s
      clientPortAddress=%s
      clientPort=%d
      %s
      """;

  private final List<Integer> clientPorts;
  private final List<CuratorFramework> sessions = new ArrayList<>();
  private int leaderPort;

  ZooKeeperService(Build build, Path folder) throws IOException {
    super(build.name(), build.optionsText(), folder);
    var ports = Loopback.freePorts(3 * Servers.COUNT);
    clientPorts = ports.subList(2 * Servers.COUNT, ports.size());
    String members =
        IntStream.range(0, Servers.COUNT)
            .mapToObj(
                i ->
                    "server.%d=%s:%d:%d"
                        .formatted(i + 1, HOST, ports.get(2 * i), ports.get(2 * i + 1)))
            .collect(Collectors.joining("\n"));
    for (int i = 0; i < Servers.COUNT; i++) {
      String name = "n" + i;
      Path data = Files.createDirectories(folder.resolve(name));
      Files.writeString(data.resolve("myid"), Integer.toString(i + 1));
      Path file = folder.resolve(name + ".cfg");
      Files.writeString(file, SETTINGS.formatted(data, HOST, clientPorts.get(i), members));
      servers.startJava(name, build, QuorumPeerMain.class.getName(), file.toString());
    }
  }

  /** Sessions that are open stay with their server. */
  @Override
  public void findLeader() throws Exception {
    leaderPort = Wait.forValue("there is a leader of ZooKeeper", this::leader);
  }

  private Optional<Integer> leader() {
    return clientPorts.stream().filter(ZooKeeperService::leads).findFirst();
  }

  private static boolean leads(int port) {
    try (var socket = new Socket(HOST, port)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write("srvr".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8).contains("Mode: leader");
    } catch (IOException starting) {
      return false;
    }
  }

  @Override
  public Client contender() {
    var session =
        CuratorFrameworkFactory.builder()
            .connectString(HOST + ":" + leaderPort)
            .ensembleTracker(false)
            .retryPolicy(new RetryOneTime(100))
            .build();
    sessions.add(session);
    session.start();
    var mutex = new InterProcessMutex(session, "/lock");
    return () -> {
      boolean acquired = mutex.acquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (acquired) {
        mutex.release();
      }
      return acquired;
    };
  }

  @Override
  public void close() {
    sessions.forEach(CuratorFramework::close);
    servers.close();
  }
}
