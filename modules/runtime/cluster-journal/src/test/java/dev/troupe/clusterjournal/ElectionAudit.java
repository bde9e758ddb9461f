package dev.troupe.clusterjournal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulationBuilder;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks Raft's Election Safety and Leader Completeness in the protocol trace. A member that
 * returns with an old copy of its disk can break both, because it has forgotten votes and entries.
 */
final class ElectionAudit {

  private static final ObjectMapper JSON = new ObjectMapper();

  private record Term(String group, long number) {}

  private record Entry(long term, long index) {
    boolean isBefore(Entry other) {
      return term < other.term || term == other.term && index < other.index;
    }
  }

  private record Candidate(Term term, String node) {}

  private final Map<Candidate, Entry> lastEntries = new HashMap<>();
  private final List<Candidate> leaders = new ArrayList<>();
  private final Map<Term, Entry> committed = new HashMap<>();

  /** Switches the trace on, which does not change the run. */
  SimulationBuilder attach(SimulationBuilder builder) {
    return builder.config("troupe.replicated-log.protocol-trace = on").onEvent(this::record);
  }

  /** Returns whether a term had two leaders, or a leader lacked a committed entry. */
  boolean foundUnsafeElection() {
    return leaders.stream().map(Candidate::term).distinct().count() < leaders.size()
        || leaders.stream().anyMatch(this::lacksCommittedEntry);
  }

  private boolean lacksCommittedEntry(Candidate leader) {
    return committed.entrySet().stream()
        .filter(it -> it.getKey().group().equals(leader.term().group()))
        .filter(it -> it.getKey().number() < leader.term().number())
        .anyMatch(it -> lastEntries.get(leader).isBefore(it.getValue()));
  }

  private void record(TraceEvent event) {
    if (!event.what().equals("protocol-step")) {
      return;
    }
    JsonNode step = parse(event.text("line")).path("event");
    var term = new Term(event.text("group"), step.at("/state/term").asLong());
    var candidate = new Candidate(term, event.node());
    switch (step.path("name").asText()) {
      case "SendRequestVoteRequest" ->
          lastEntries.put(
              candidate,
              new Entry(step.at("/msg/logTerm").asLong(), step.at("/msg/index").asLong()));
      case "BecomeLeader" -> leaders.add(candidate);
      case "Commit" ->
          committed.put(term, new Entry(term.number(), step.at("/state/commit").asLong()));
      default -> {
        // Not needed for these properties.
      }
    }
  }

  private static JsonNode parse(String line) {
    try {
      return JSON.readTree(line);
    } catch (JsonProcessingException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
