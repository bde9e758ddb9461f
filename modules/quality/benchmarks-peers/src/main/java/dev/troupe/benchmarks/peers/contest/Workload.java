package dev.troupe.benchmarks.peers.contest;

/**
 * A closed loop.
 *
 * @param request one word that names what each client sends
 */
public record Workload(String request, int clients) {
  @Override
  public String toString() {
    return "%s, %d %s".formatted(request, clients, clients == 1 ? "client" : "clients");
  }
}
