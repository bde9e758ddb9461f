package dev.troupe.scenarios.journal;

import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.core.node.NodeContext;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Marks.Colour;
import dev.troupe.harness.recording.Marks.Symbol;
import dev.troupe.node.Roles;
import dev.troupe.node.Spawner;
import dev.troupe.scenarios.journal.checkers.EveryNoteIsTold;
import dev.troupe.scenarios.journal.checkers.FullDiskOnlyRefuses;
import dev.troupe.scenarios.journal.checkers.NothingNotedIsLost;
import dev.troupe.scenarios.journal.checkers.StartsStayShort;
import dev.troupe.scenarios.journal.checkers.ViewMissesNothing;
import dev.troupe.scenarios.noting.Notebook;
import dev.troupe.scenarios.stage.ApplicationCode;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Listener;
import dev.troupe.simulation.fault.UserCodeFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;

/** The workloads of this package. */
public final class Noting {

  /** The name of the notebook and of its role, and the tag of its events. */
  static final String NOTES = "notes";

  /** What a naive twin lacks. */
  private enum Lack {
    NOTHING,
    WAL,
    SNAPSHOTS,
    MARK
  }

  private Noting() {}

  /** Each node keeps notes in its own journal, and a view of them. */
  public static Job job() {
    return new Job(
            "noting",
            context ->
                new Listener(context, "noted", "to")
                    .and("looked", "notes")
                    .and("recovered", "book", "notes", "replayed")
                    .and("viewed", "notes")
                    .and("disk", "full")
                    .and("node-exited")
                    .untilAllAreUp())
        .running(roles(Lack.NOTHING))
        .hosting(NOTES)
        .keepingMembers()
        .nodeSetting("troupe.journal.segment-size", "16KiB")
        .nodeSetting("troupe.journal.checkpoint-interval", "16KiB")
        .nodeSetting("troupe.journal.reserve", "1MiB")
        .twin("wal", "a note is acknowledged while it is only in a buffer", roles(Lack.WAL))
        .twin("segment", "no snapshots: each recovery replays all events", roles(Lack.SNAPSHOTS))
        .twin("watermark", "the view does not report its offset", roles(Lack.MARK))
        .twin("reserve", "the journal reserves no disk space", "troupe.journal.reserve", 0)
        .checkedBy(
            new NothingNotedIsLost(),
            new StartsStayShort(),
            new ViewMissesNothing(),
            new FullDiskOnlyRefuses())
        .reached("node-crashed", run -> run.later("crashed"))
        .reached("notes-deleted", run -> run.later("notes-deleted"))
        .reached("notes-refused", run -> run.later("refused"))
        .tracePoints("notes-deleted")
        .userCodeFaults(UserCodeFault.RESTART_ACTOR)
        .marks(
            Marks.GENERAL
                .line("notes acknowledged", "noted")
                .sign("refused", Symbol.SQUARE, Colour.ALARM, "refused")
                .unlisted("looked", "viewed", "recovered", "notes-deleted"))
        .figures(run -> Map.of("noted", NothingNotedIsLost.AT_ONCE * run.calls("noted", Type.OK)));
  }

  /** Each node keeps notes in its own journal, and publishes every tenth to another node. */
  public static Job telling() {
    return new Job(
            "telling",
            context ->
                new Listener(context, "noted", "to")
                    .and("told", "of", "pages")
                    .untilAllAreUp()
                    .staying(Duration.ofSeconds(12)))
        .running(telling(true))
        .hosting(NOTES)
        .others(List.of(new NodeSpec(PagePublisher.READER, List.of(PagePublisher.READER))))
        .keepingMembers()
        .nodeSetting("troupe.journal.segment-size", "16KiB")
        .nodeSetting("troupe.journal.checkpoint-interval", "16KiB")
        .nodeSetting("troupe.outbox.timeout", "1s")
        .nodeSetting("troupe.calls.abandon-after", "1s")
        .nodeSetting("troupe.outbox.exponential-max-wait-duration", "1s")
        .twin(
            "outbox",
            "a node persists an event and then sends it once, without retries",
            telling(false))
        .checkedBy(new EveryNoteIsTold())
        .reached("node-crashed", run -> run.later("crashed"))
        .reached("told-again", run -> run.later("outbox-failed"))
        .tracePoints("told")
        .userCodeFaults(UserCodeFault.values())
        .marks(Marks.GENERAL.line("notes acknowledged", "noted").unlisted("told"))
        .figures(run -> Map.of("told", run.history().calls("told").size()));
  }

  private static Roles telling(boolean byOutbox) {
    return Roles.standard()
        .starting(
            PagePublisher.READER,
            (node, spawner) -> spawner.spawn(PagePublisher.reader(node), PagePublisher.READER))
        .starting(
            NOTES,
            (node, spawner) -> {
              var book = spawner.spawn(notebook(node, true), NOTES);
              var front = book;
              if (byOutbox) {
                PagePublisher.startOutbox(spawner.system(), node);
              } else {
                front = spawner.spawn(PagePublisher.once(node, book), "teller");
              }
              spawner.spawn(Writer.create(node, front), "writer");
            });
  }

  private static Behavior<Notebook.Command> notebook(NodeContext node, boolean snapshots) {
    return ApplicationCode.supervised(node, Notebook.create(node, NOTES, snapshots));
  }

  private static Roles roles(Lack lack) {
    return Roles.standard().starting(NOTES, (node, spawner) -> start(node, spawner, lack));
  }

  private static void start(NodeContext node, Spawner spawner, Lack lack) {
    var book = spawner.spawn(notebook(node, lack != Lack.SNAPSHOTS), NOTES);
    var front = lack == Lack.WAL ? spawner.spawn(Buffer.before(book), "buffer") : book;
    var view = spawner.spawn(Notebook.create(node, View.NAME, true), View.NAME);
    spawner.spawn(View.create(node, view, lack != Lack.MARK), "reader");
    spawner.spawn(Writer.create(node, front), "writer");
  }
}
