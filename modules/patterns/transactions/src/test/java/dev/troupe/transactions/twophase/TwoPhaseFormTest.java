package dev.troupe.transactions.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.state.StateForm;
import dev.troupe.core.DifficultKeys;
import dev.troupe.core.StoredForms;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.twophase.Decision.Acknowledge;
import dev.troupe.transactions.twophase.Decision.Commit;
import dev.troupe.transactions.twophase.Decision.Decided;
import dev.troupe.transactions.twophase.Decision.Noted;
import dev.troupe.transactions.twophase.Decision.Resolve;
import dev.troupe.transactions.twophase.Decisions.Entry;
import dev.troupe.transactions.twophase.Participant.Acknowledged;
import dev.troupe.transactions.twophase.Participant.Ended;
import dev.troupe.transactions.twophase.Participant.Prepared;
import dev.troupe.transactions.twophase.Participant.Snapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** Events and snapshots of earlier versions are read with the same meaning. */
class TwoPhaseFormTest {

  private static final Prepared PREPARED =
      new Prepared("rent", "n4-1", new TreeMap<>(Map.of("ada", "700")));

  @Test
  void participantDataOfVersion1IsRead() {
    List<Object> expected =
        List.of(
            PREPARED,
            new Ended("rent", true),
            new Acknowledged(List.of("rent")),
            new Snapshot(
                new TreeMap<>(Map.of("ada", "1000")),
                List.of(PREPARED),
                List.of("gift"),
                List.of()));
    assertThat(StoredForms.read(getClass(), "participant-version-1.txt", expected))
        .isEqualTo(expected);
  }

  @Test
  void snapshotOfVersion2() {
    List<Object> expected =
        List.of(
            new Snapshot(
                new TreeMap<>(),
                List.of(),
                List.of(),
                List.of(new Decision.Applied("gift", "n4-2"))));
    assertThat(StoredForms.read(getClass(), "participant-version-2.txt", expected))
        .isEqualTo(expected);
  }

  @Test
  void groupDataOfVersion1IsRead() throws IOException {
    var decided = new Decided("rent", "n4-1", "");
    var expected =
        List.of(
            new Commit("rent", "n4-1", List.of("n1", "n2"), 7),
            new Resolve("rent", "in doubt"),
            new Acknowledge("n1", List.of("rent")),
            decided,
            new Noted(List.of("rent")));
    var state =
        new Decisions(
            TreePMap.singleton("rent", new Entry(decided, List.of("n2"), 5_000, 8)),
            TreePMap.singleton(8L, "rent"),
            8,
            6,
            15_000,
            100);
    var group = Decisions.group(TwoPhaseSettings.from(ConfigFactory.load()));
    String folder = System.getProperty("troupe.golden");
    if (folder != null) {
      Files.writeString(
          Path.of(folder, "group-version-1.txt"), written(group.form(), expected, state));
    }
    try (var in = getClass().getResourceAsStream("group-version-1.txt")) {
      String stored = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      assertThat(written(group.form(), expected, state)).isEqualTo(stored);
      var bytes = stored.lines().map(HexFormat.of()::parseHex).toList();
      assertThat(bytes.subList(0, expected.size()).stream().map(group.form()::message))
          .isEqualTo(expected);
      assertThat(group.form().read(new ByteArrayInputStream(bytes.getLast()), group.empty()))
          .isEqualTo(state);
    }
  }

  private static String written(StateForm<Decisions> form, List<?> messages, Decisions state)
      throws IOException {
    var lines = new ArrayList<String>();
    messages.forEach(message -> lines.add(HexFormat.of().formatHex(form.bytes(message))));
    var snapshot = new ByteArrayOutputStream();
    form.write(state.image(), snapshot);
    lines.add(HexFormat.of().formatHex(snapshot.toByteArray()));
    return String.join("\n", lines) + "\n";
  }

  @Test
  void voteEventAndSnapshotWithLongAndSimilarKeysReadBack() {
    var values = DifficultKeys.to("700");
    var prepared = new Prepared("rent", "n4-1", values);
    DifficultKeys.assertReadBack(
        new Participant.Yes(new NodeId("n1"), values),
        prepared,
        new Snapshot(values, List.of(prepared), List.of(), List.of()));
  }
}
