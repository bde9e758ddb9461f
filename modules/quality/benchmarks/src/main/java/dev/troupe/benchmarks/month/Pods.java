package dev.troupe.benchmarks.month;

import dev.troupe.harness.cluster.ClassDataArchive;
import dev.troupe.harness.cluster.ClassPath;
import dev.troupe.harness.cluster.ClusterSpec;
import dev.troupe.harness.cluster.Loopback;
import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the nodes as a StatefulSet does. A name has a volume and a DNS record, and all nodes read
 * one file of settings when they start. A hosts file stands in for DNS.
 */
final class Pods implements AutoCloseable {

  private static final List<Integer> PORTS = List.of(7355, Pod.MANAGEMENT_PORT, LedgerNode.PORT);
  private static final int ADDRESSES = 200;

  private final Path folder;
  private final ClassPath classPath = ClassPath.ofThisJvm();
  private final ClassDataArchive archive;
  private final Loopback network = Loopback.claim(new Random());
  private final SortedMap<String, String> addresses = new TreeMap<>();
  private final Map<String, Pod> running = new ConcurrentSkipListMap<>();
  private final AtomicInteger exits = new AtomicInteger();
  private int nextAddress;
  private int starts;

  /**
   * @param folder gets the settings, logs and volumes; its parent caches the class-data archive
   */
  Pods(Path folder) throws IOException {
    this.folder = folder;
    this.archive = new ClassDataArchive(folder.getParent(), classPath);
    for (int port : PORTS) {
      network.requireFree(network.node(0), port, "a node");
    }
  }

  /**
   * Sets what each node reads at its next start. It can use {@code NODE_NAME} and {@code NODE_IP}.
   */
  void configure(String settings) throws IOException {
    replace("node.conf", settings);
  }

  private void replace(String file, String text) throws IOException {
    Path draft = Files.writeString(folder.resolve(file + ".new"), text);
    Files.move(draft, folder.resolve(file), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Points the name of a stopped node to an address that no other node has. */
  void changeAddress(String name) throws IOException {
    String address;
    do {
      address = network.node(nextAddress++ % ADDRESSES).getHostAddress();
    } while (addresses.containsValue(address));
    addresses.put(name, address);
    publishAddresses();
  }

  private void publishAddresses() throws IOException {
    var hosts = new StringBuilder();
    addresses.forEach((name, address) -> hosts.append(address + " " + name + "\n"));
    replace("hosts", hosts.toString());
    replace("java.security", "networkaddress.cache.ttl=2\nnetworkaddress.cache.negative.ttl=1\n");
  }

  void start(String name) throws IOException {
    if (!addresses.containsKey(name)) {
      changeAddress(name);
    }
    var command =
        new ProcessBuilder(java())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(folder.resolve(name + ".log").toFile()));
    command.environment().putAll(Map.of("NODE_NAME", name, "NODE_IP", addresses.get(name)));
    var pod =
        new Pod(
            addresses.get(name),
            command,
            code -> {
              exits.incrementAndGet();
              System.out.printf("        %s has exited with %d, and is restarted%n", name, code);
            });
    pod.start();
    running.put(name, pod);
    starts++;
  }

  private List<String> java() {
    var java = new ArrayList<String>();
    java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.addAll(ClusterSpec.DEFAULT_JVM_FLAGS);
    if (archive.exists()) {
      java.add("-XX:SharedArchiveFile=" + archive.file());
    } else if (starts == 0) {
      java.add("-XX:DumpLoadedClassList=classes.txt");
    }
    java.addAll(
        List.of(
            "-Xmx512m", // for the default limits of the coordination service
            "-Xms32m",
            "-Dconfig.file=node.conf",
            "-Djdk.net.hosts.file=hosts",
            "-Djava.security.properties=java.security",
            "-cp",
            classPath.joined(),
            LedgerNode.class.getName()));
    return java;
  }

  /**
   * Archives the classes that the first node has loaded so far, so that later starts are faster.
   */
  void archiveClasses() throws IOException {
    if (!archive.exists()) {
      String loaded = Files.readString(folder.resolve("classes.txt"));
      String wholeLines = loaded.substring(0, loaded.lastIndexOf('\n') + 1);
      try {
        archive.make(Files.writeString(folder.resolve("archived.txt"), wholeLines));
      } catch (IOException e) {
        System.out.println("Nodes start without a class-data archive: " + e.getMessage());
      }
    }
  }

  void stop(String name) throws InterruptedException {
    running.remove(name).stop();
  }

  void kill(String name) {
    running.remove(name).kill();
  }

  /** Deletes the volume of a stopped node. */
  void deleteVolume(String name) throws IOException {
    Tooling.deleteFolder(folder.resolve("data").resolve(name));
  }

  /** Deletes the volume and the DNS record of a stopped node. */
  void remove(String name) throws IOException {
    deleteVolume(name);
    addresses.remove(name);
    publishAddresses();
  }

  Pod get(String name) {
    return running.get(name);
  }

  /** Returns the names of the running nodes, sorted. */
  List<String> names() {
    return List.copyOf(running.keySet());
  }

  List<Pod> ready() {
    return running.values().stream().filter(Pod::isReady).toList();
  }

  /** Returns how often a node has exited by itself. */
  int exits() {
    return exits.get();
  }

  /** Returns how often a node was started, not counting the restarts after {@link #exits}. */
  int starts() {
    return starts;
  }

  @Override
  public void close() {
    names().forEach(this::kill);
    network.close();
  }
}
