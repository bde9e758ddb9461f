package dev.troupe.benchmarks.peers.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.log.Loopback;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.CompactOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three etcd processes, and jetcd with one connection to each. */
final class EtcdService extends Service implements Work.Keys {

  /** Troupe's default. Without compaction, etcd's memory would grow with every write. */
  private static final int RETAINED_REVISIONS = 10_000;

  private final Map<String, Client> clients = new LinkedHashMap<>();
  private Client leader;
  private String version = "";
  private long revision;
  private long compacted;

  EtcdService(Path program, Path folder) throws IOException {
    super("etcd", "no JVM", folder);
    var urls =
        Loopback.freePorts(2 * Servers.COUNT).stream()
            .map(port -> "http://%s:%d".formatted(HOST, port))
            .toList();
    String members =
        IntStream.range(0, Servers.COUNT)
            .mapToObj(i -> "n%d=%s".formatted(i, urls.get(Servers.COUNT + i)))
            .collect(Collectors.joining(","));
    for (int i = 0; i < Servers.COUNT; i++) {
      String name = "n" + i;
      String url = urls.get(i);
      String peerUrl = urls.get(Servers.COUNT + i);
      servers.start(
          name,
          program.toString(),
          "--name=" + name,
          "--data-dir=" + folder.resolve(name),
          "--listen-client-urls=" + url,
          "--advertise-client-urls=" + url,
          "--listen-peer-urls=" + peerUrl,
          "--initial-advertise-peer-urls=" + peerUrl,
          "--initial-cluster=" + members,
          "--logger=zap",
          "--log-level=error");
      clients.put(url, Client.builder().endpoints(url).build());
    }
  }

  @Override
  public String name() {
    return super.name() + " " + version;
  }

  @Override
  public void findLeader() throws Exception {
    leader = Wait.forValue("there is a leader of etcd", this::leader);
  }

  private Optional<Client> leader() throws Exception {
    for (var member : clients.entrySet()) {
      try {
        var status = await(member.getValue().getMaintenanceClient().statusMember(member.getKey()));
        if (status.getLeader() == status.getHeader().getMemberId()) {
          version = status.getVersion();
          revision = status.getHeader().getRevision();
          return Optional.of(member.getValue());
        }
      } catch (ExecutionException starting) {
        // Another member may be the leader.
      }
    }
    return Optional.empty();
  }

  /** Discards old revisions, and returns the oldest remaining one once that work is done. */
  long compact() throws Exception {
    findLeader();
    if (revision - RETAINED_REVISIONS > compacted) {
      compacted = revision - RETAINED_REVISIONS;
      var physically = CompactOption.builder().withCompactPhysical(true);
      await(leader.getKVClient().compact(compacted, physically.build()));
    }
    return compacted;
  }

  @Override
  public void put(String key, String value) throws Exception {
    await(leader.getKVClient().put(bytes(key), bytes(value)));
  }

  @Override
  public String get(String key) throws Exception {
    return await(leader.getKVClient().get(bytes(key)))
        .getKvs()
        .getFirst()
        .getValue()
        .toString(UTF_8);
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  private static <T> T await(CompletableFuture<T> response) throws Exception {
    return response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    clients.values().forEach(Client::close);
    servers.close();
  }
}
