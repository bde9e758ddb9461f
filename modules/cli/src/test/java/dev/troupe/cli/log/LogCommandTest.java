package dev.troupe.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.Troupe;
import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.StorageLock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** As an operator uses it, on a journal that it has made itself. */
@Timeout(60)
@Tag("slow")
class LogCommandTest {

  private static final String EVENTS =
      """
      {"persistenceId":"order-1","deletedTo":2}
      {"persistenceId":"order-1","sequenceNr":3,"timestamp":1767225600000,"serializerId":9,"serializerManifest":"Paid","payload":"{\\"cents\\":995}","tags":["order"]}
      {"persistenceId":"order-2","sequenceNr":1,"timestamp":0,"serializerId":9,"payloadBase64":"v2RyaW5nAf8="}
      {"persistenceId":"order-1","sequenceNr":4,"timestamp":0,"serializerId":9,"payload":"shipped"}
      """;

  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Path journal;
  private Path segment;

  @BeforeEach
  void importEvents() throws IOException {
    journal = folder.resolve("data/journal");
    segment = journal.resolve("00000000000000000000.log");
    Path file = Files.writeString(folder.resolve("events.jsonl"), "\uFEFF" + EVENTS);
    assertThat(log("import", journal, "--file", file)).isZero();
    assertThat(out.toString()).isEqualTo("3 events were imported.\n");
  }

  private int log(Object... words) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    var troupe = Troupe.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    String[] args = new String[words.length + 1];
    args[0] = "log";
    for (int i = 0; i < words.length; i++) {
      args[i + 1] = words[i].toString();
    }
    return Troupe.execute(troupe, args);
  }

  private void flip(int position) throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    bytes[position < 0 ? bytes.length + position : position] ^= 0x10;
    Files.write(segment, bytes);
  }

  /** All files but the lock, in which the last process that had the folder is named. */
  private TreeMap<String, String> files() throws IOException {
    var files = new TreeMap<String, String>();
    try (var all = Files.list(journal)) {
      for (Path file : all.filter(path -> !path.endsWith(".lock")).toList()) {
        files.put(
            file.getFileName().toString(),
            new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
      }
    }
    return files;
  }

  @Test
  void dumpPrintsReadableRecords() {
    assertThat(log("dump", journal)).isZero();
    assertThat(out.toString().lines())
        .hasSize(3)
        .anyMatch(
            line ->
                line.endsWith(
                    "  order-1  #3  2026-01-01T00:00:00Z  [order]  9 Paid  13 bytes  {\"cents\":995}"))
        .anyMatch(line -> line.contains("order-2  #1  -  ") && line.endsWith("{\"ring\":1}"));
    assertThat(log("dump", journal, "--id", "order-1", "--limit", "1")).isZero();
    assertThat(out.toString().lines()).hasSize(1).first().asString().contains("#3");
    assertThat(log("dump", journal, "--deleted")).isZero();
    assertThat(out.toString()).contains("order-1  deleted up to #2");
  }

  @Test
  void exportCanBeImported() throws IOException {
    assertThat(log("export", folder)).isZero();
    assertThat(err.toString()).contains("The log is in " + journal, "3 events were exported");
    Path file = Files.writeString(folder.resolve("again"), out.toString());
    Path copy = folder.resolve("copy");
    assertThat(log("import", copy, "--file", file)).isZero();
    assertThat(log("export", copy, "--file", folder.resolve("twice"))).isZero();
    // Only the header differs: the imported log ends later.
    assertThat(Files.readAllLines(folder.resolve("twice")).stream().skip(1))
        .containsExactlyElementsOf(Files.readAllLines(file).stream().skip(1).toList());
    assertThat(log("import", copy, "--file", file)).isEqualTo(2);
    assertThat(err.toString()).startsWith("troupe: line 2: order-1 has events up to 4 already");
  }

  @Test
  void tornTailIsReportedWithoutFailing() throws IOException {
    Files.delete(journal.resolve(indexName()));
    byte[] whole = Files.readAllBytes(segment);
    Files.write(segment, Arrays.copyOf(whole, whole.length - 40)); // The mark, and 4 bytes more.
    var before = files();
    assertThat(log("verify", journal)).isZero();
    assertThat(out.toString()).contains("like a write torn by a crash", "can be opened");
    assertThat(log("repair", journal)).isEqualTo(1);
    assertThat(out.toString()).contains("Nothing was changed", "--yes");
    assertThat(files()).isEqualTo(before);
    assertThat(log("repair", journal, "--yes")).isZero();
    assertThat(log("verify", journal)).isZero();
    assertThat(out.toString()).contains("The log is intact");
  }

  @Test
  void logShorterThanItsIndexIsNotTreatedAsTorn() throws IOException {
    byte[] whole = Files.readAllBytes(segment);
    Files.write(segment, Arrays.copyOf(whole, whole.length - 40));
    assertThat(log("verify", journal)).isEqualTo(1);
    assertThat(out.toString()).contains("cannot open", "was durable up to");
    assertThat(log("repair", journal, "--yes")).isZero();
    assertThat(out.toString()).contains("were durable", "is kept as index-");
    assertThat(log("verify", journal)).isZero();
    assertThat(log("dump", journal)).isZero();
    assertThat(out.toString().lines()).hasSize(2);
  }

  private String indexName() throws IOException {
    return files().keySet().stream().filter(name -> name.startsWith("index-")).findAny().get();
  }

  @Test
  void corruptionInTheMiddleIsNotTruncated() throws IOException {
    flip(100);
    var before = files();
    assertThat(log("verify", journal)).isEqualTo(1);
    assertThat(out.toString()).contains("A node cannot open the journal", "log repair " + journal);
    assertThat(log("repair", journal, "--yes")).isEqualTo(1);
    assertThat(out.toString())
        .contains("cannot be truncated: intact records follow", "Restore the file from a backup");
    assertThat(log("export", journal)).isEqualTo(2);
    assertThat(out.toString()).isEmpty();
    assertThat(log("dump", journal)).isEqualTo(1);
    assertThat(err.toString()).contains("A node cannot open the journal");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void corruptTailIsTruncatedWithABackupAndTheIndexStaysValid() throws IOException {
    flip(-37); // The last byte before the mark that closing left.
    String damaged = files().get("00000000000000000000.log");
    assertThat(log("repair", journal)).isEqualTo(1);
    assertThat(out.toString()).contains("were durable");
    assertThat(log("repair", journal, "--yes")).isZero();
    assertThat(files()).containsEntry("00000000000000000000.log.damaged", damaged);
    assertThat(log("dump", journal)).isZero();
    assertThat(out.toString().lines()).hasSize(2);
  }

  @Test
  void corruptHeaderIsRewritten() throws IOException {
    String whole = files().get("00000000000000000000.log");
    flip(3);
    assertThat(log("verify", journal)).isEqualTo(1);
    assertThat(log("repair", journal, "--yes")).isZero();
    assertThat(files()).containsEntry("00000000000000000000.log", whole);
  }

  @Test
  void folderInUseIsLeftAlone() throws IOException {
    try (StorageLock node = FileStorage.open(journal).lock()) {
      for (String command : new String[] {"verify", "dump", "repair", "export"}) {
        assertThat(log(command, journal)).isEqualTo(2);
        assertThat(err.toString()).contains("is locked", "A copy of the folder");
      }
    }
  }

  @Test
  void logOfAnotherApplicationCanBeInspected() throws IOException {
    Path path = folder.resolve("other");
    try (var log =
        SegmentedLog.open(FileStorage.open(path), LogSettings.defaults(), System::nanoTime)) {
      log.append(StandardCharsets.UTF_8.encode("charge card 4711"));
      log.commit();
    }
    assertThat(log("dump", path)).isZero();
    assertThat(out.toString()).isEqualTo("68  16 bytes  charge card 4711\n");
    assertThat(log("verify", path)).isZero();
    assertThat(log("export", path)).isEqualTo(2);
    assertThat(err.toString()).contains("has no events of a journal");
    assertThat(log("verify", folder)).isEqualTo(2);
    assertThat(err.toString()).contains("has several logs: name one of [" + journal);
  }

  /** It begins as a journal's, and says that it has a thousand million events. */
  @Test
  void logThatOnlyResemblesAJournalIsNotTreatedAsOne() throws IOException {
    Path path = folder.resolve("binary");
    try (var log =
        SegmentedLog.open(FileStorage.open(path), LogSettings.defaults(), System::nanoTime)) {
      log.append(ByteBuffer.allocate(18).put(0, (byte) 1).put(1, (byte) 1).putInt(14, 1 << 30));
      log.commit();
    }
    assertThat(log("dump", path)).isZero();
    assertThat(out.toString()).isEqualTo("68  18 bytes  (binary)\n");
  }

  @Test
  void folderWithoutALogIsRejected() throws IOException {
    for (String command : new String[] {"verify", "dump", "repair", "export"}) {
      assertThat(log(command, folder.resolve("nowhere"))).isEqualTo(2);
      assertThat(err.toString()).contains("nowhere: there is no such folder");
    }
    assertThat(folder.resolve("nowhere")).doesNotExist();
    Path full = Files.createDirectory(folder.resolve("full"));
    Files.writeString(full.resolve("letter"), "");
    assertThat(log("verify", full)).isEqualTo(2);
    assertThat(err.toString()).contains("has no log, files such as");
    assertThat(log("import", full, "--file", folder.resolve("events.jsonl"))).isEqualTo(2);
    assertThat(err.toString()).contains("exists but is not a journal");
  }
}
