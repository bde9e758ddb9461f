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
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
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
  void systemShutsDownIfItsJournalIsDeleted(
      boolean keepsFolder, @TempDir(factory = OrdinaryFolder.class) Path data) throws Exception {
    Path folder = data.resolve("journal");
    var system = systemWithOpenJournal(folder);
    try {
      Files.move(folder, data.resolve("trash"));
      if (keepsFolder) {
        Files.createDirectory(folder);
      }

      assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofSeconds(15));
    } finally {
      system.terminate();
    }
  }

  @Test
  void systemOutlivesTheTemporaryFolderOfATest(@TempDir Path data) throws Exception {
    Path folder = data.resolve("journal");
    var system = systemWithOpenJournal(folder);
    try {
      Files.move(folder, data.resolve("trash"));

      assertThat(system.getWhenTerminated()).failsWithin(Duration.ofSeconds(3));
    } finally {
      system.terminate();
    }
  }

  private static ActorSystem systemWithOpenJournal(Path folder) {
    var settings =
        Map.of(
            "troupe.journal.folder", folder.toString(), "troupe.persistence.exit-on-failure", "on");
    var system =
        ActorSystem.create("exiting", ConfigFactory.load(ConfigFactory.parseMap(settings)));
    var journal = Persistence.get(system).journalFor("troupe.journal", ConfigFactory.empty());
    var opened =
        Committer.<Boolean>request(
            journal, system.deadLetters(), it -> new Committer.Command.Ask<>(store -> true, it));
    assertThat(opened).succeedsWithin(Duration.ofSeconds(30));
    return system;
  }

  static final class OrdinaryFolder implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
        throws Exception {
      return Files.createTempDirectory("data");
    }
  }
}
