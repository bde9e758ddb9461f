package dev.troupe.clusterjournal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.replica.NodeInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SurveyTest {
  private static final ObjectMapper MAPPER = new ObjectMapper().findAndRegisterModules();

  @Test
  void nodeOfAReleaseWithoutUptimeDoesNotCountAsTheLastToStart() {
    var first = MAPPER.convertValue(Map.of("uptime", 60_000), NodeInfo.class);
    var last = MAPPER.convertValue(Map.of("uptime", 5_000), NodeInfo.class);
    var released = MAPPER.convertValue(Map.of(), NodeInfo.class);
    var layout = MAPPER.convertValue(Map.of("groups", List.of()), Layout.class);
    var nodes = new TreeMap<>(Map.of("n1", first, "n2", last, "n3", released));
    var survey = new Survey(layout, nodes, List.of(), List.of());

    assertThat(survey.mayAwaitDeploy(first)).isTrue();
    assertThat(survey.mayAwaitDeploy(last)).isFalse();
  }

  @Test
  void nodeOfAReleaseWithoutPartsDiffersFromOneThatRunsNone() {
    assertThat(MAPPER.convertValue(Map.of(), NodeInfo.class).parts()).isEmpty();
    assertThat(MAPPER.convertValue(Map.of("parts", List.of()), NodeInfo.class).parts()).isPresent();
  }

  @Test
  void groupMayRegainItsQuorumWhileItIsRestoredOrASilentVoterRuns() {
    var group =
        new GroupSurvey(0, "group", new TreeMap<>(), Optional.of(List.of("n1", "n2", "n3")));
    var loading = Map.of("restore", Map.of("loading", List.of("group")));

    assertThat(surveyOf("n1", Map.of()).mayRegainQuorum(group)).isTrue();
    assertThat(surveyOf("n4", loading).mayRegainQuorum(group)).isTrue();
    assertThat(surveyOf("n4", Map.of("restore", Map.of())).mayRegainQuorum(group)).isFalse();
    assertThat(surveyOf("n1", Map.of("failure", "disk")).mayRegainQuorum(group)).isFalse();
  }

  private static Survey surveyOf(String node, Map<String, ?> info) {
    var nodes = new TreeMap<>(Map.of(node, MAPPER.convertValue(info, NodeInfo.class)));
    return new Survey(Layout.NONE, nodes, List.of(), List.of());
  }
}
