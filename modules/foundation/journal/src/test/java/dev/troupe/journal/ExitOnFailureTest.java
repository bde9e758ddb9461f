package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExitOnFailureTest {

  @Test
  void systemShutsDownIfItsJournalCannotBeOpened(@TempDir Path data) throws Exception {
    Path notAFolder = Files.createFile(data.resolve("journal"));
    var settings =
        Map.of(
            "troupe.journal.folder",
            notAFolder.toString(),
            "troupe.persistence.exit-on-failure",
            "on");
    var system =
        ActorSystem.create("exiting", ConfigFactory.load(ConfigFactory.parseMap(settings)));
    try {
      Persistence.get(system).journalFor("troupe.journal", ConfigFactory.empty());

      assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofSeconds(30));
    } finally {
      system.terminate();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void systemShutsDownIfItsJournalIsDeleted(boolean keepsFolder, @TempDir Path data)
      throws Exception {
    Path folder = data.resolve("journal");
    var settings =
        Map.of(
            "troupe.journal.folder", folder.toString(), "troupe.persistence.exit-on-failure", "on");
    var system =
        ActorSystem.create("exiting", ConfigFactory.load(ConfigFactory.parseMap(settings)));
    try {
      var journal = Persistence.get(system).journalFor("troupe.journal", ConfigFactory.empty());
      var opened =
          Committer.<Boolean>request(
              journal, system.deadLetters(), it -> new Committer.Command.Ask<>(store -> true, it));
      assertThat(opened).succeedsWithin(Duration.ofSeconds(30));

      Files.move(folder, data.resolve("trash"));
      if (keepsFolder) {
        Files.createDirectory(folder);
      }

      assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofSeconds(15));
    } finally {
      system.terminate();
    }
  }
}
