package dev.troupe.coordination.swarm;

import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.registry.Services;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Every node registers an instance. Observers end up with exactly the live ones. */
final class RegistryWorkload implements Workload {

  private final Cluster cluster;
  private final Map<String, Set<String>> views = new TreeMap<>();

  RegistryWorkload(Cluster cluster) {
    this.cluster = cluster;
    cluster.deploy(
        Cluster.NODES, host -> Services.register(host.coordination(), "mail", host.name(), "here"));
    cluster.deploy(
        List.of("n3", Cluster.CLIENT),
        host ->
            Services.observe(
                host.coordination(),
                "mail",
                all -> host.code().call(() -> views.put(host.name(), all.keySet()))));
  }

  @Override
  public void step() {
    // Instances come and go with their nodes and leases.
  }

  @Override
  public void verify(Duration timeout) {
    // An observer whose member was cut off asks again after a minute.
    cluster
        .simulation()
        .eventually(
            timeout.multipliedBy(2),
            "observers list all instances",
            () ->
                views.size() == 2
                    && views.values().stream()
                        .allMatch(view -> view.equals(new TreeSet<>(Cluster.NODES))));
  }

  @Override
  public void verifyDurable() {
    cluster.eventually(
        Cluster.LEASE.multipliedBy(5),
        "stopped instances are deregistered",
        new Key.Browse("services/mail/", "", 10),
        page -> page.entries().isEmpty());
  }
}
