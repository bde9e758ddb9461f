package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.results.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The turns of one service at one kind of work. */
final class Series {

  /**
   * One turn. CPU times are in microseconds per operation.
   *
   * @param serverCpu of all three servers
   * @param mebibytes the resident memory of the largest server afterwards
   */
  record Turn(Measured measured, double serverCpu, double clientCpu, double mebibytes) {}

  final Service service;
  final Work work;
  final List<Turn> turns = new ArrayList<>();
  private final List<ClosedLoop.Client> clients;

  Series(Service service, Work work) throws Exception {
    this.service = service;
    this.work = work;
    this.clients = work.clientsOf(service);
  }

  /** Runs the clients for this long, without recording the result. */
  Turn run(Duration length) throws Exception {
    service.findLeader();
    Duration servers = service.servers.cpu();
    Duration client = Usage.cpu();
    Measured measured = ClosedLoop.run(clients, length);
    if (measured.count() == 0) {
      throw new IllegalStateException(
          "%s: every request of \"%s\" failed".formatted(service.name, work.title));
    }
    double serverCpu = measured.microsEach(service.servers.cpu().minus(servers));
    double clientCpu = measured.microsEach(Usage.cpu().minus(client));
    double mebibytes = service.servers.residentMebibytes();
    System.err.printf(
        "  %s, %s: %.0f/s, %.0f + %.0f us of CPU, %.0f MiB, %d failed%n",
        work.title,
        service.name,
        measured.perSecond(),
        serverCpu,
        clientCpu,
        mebibytes,
        measured.failed());
    return new Turn(measured, serverCpu, clientCpu, mebibytes);
  }
}
