package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Archive.Section;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.clusterjournal.state.JournalMachine;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A group's state machine without a log. It applies each request at once. */
final class OneGroup implements GroupFiles.Helper {
  private final Storage storage;
  private JournalMachine machine;
  private long index;

  OneGroup(Path folder) throws IOException {
    storage = FileStorage.open(folder);
    machine = new JournalMachine(storage, this, Duration.ZERO);
  }

  @Override
  public void fetch(List<String> files) {
    throw new AssertionError("it lacks " + files);
  }

  @Override
  public void damaged(GroupFiles files, IOException cause) {
    throw new AssertionError(cause);
  }

  @Override
  public void merge(LsmTree.Writing writing) {
    try {
      writing.write();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Takes a snapshot, merges files if that is due, restarts, and returns their size. */
  long saveAndRestart() throws IOException {
    machine.beginSnapshot().writeTo(new ByteArrayOutputStream());
    machine.snapshotSaved();
    var image = new ByteArrayOutputStream();
    machine.beginSnapshot().writeTo(image);
    machine = new JournalMachine(storage, this, Duration.ZERO);
    machine.restore(image.toByteArray());
    long bytes = 0;
    for (String file : ((Journal.Files) Journal.CODEC.message(image.toByteArray())).names()) {
      bytes += storage.size(file);
    }
    return bytes;
  }

  Layout layout() {
    return machine.layout();
  }

  void featureLevelIs(int level) {
    machine.featureLevelIs(level);
  }

  Object answer(Object asked) {
    return asked instanceof Change change ? change(change) : ask((Query) asked);
  }

  Object change(Change change) {
    var one = new Changes(List.of(Journal.CODEC.bytes(change)));
    var answers = (Answers) Journal.CODEC.message(machine.apply(++index, Journal.CODEC.bytes(one)));
    return Journal.CODEC.message(answers.all().getFirst());
  }

  Object ask(Query question) {
    return Journal.CODEC.message(machine.query(Journal.CODEC.bytes(question)));
  }

  /** Returns this group's section of a base. */
  List<Object> section(String name) {
    var records = new ArrayList<Object>(List.of(new Section(name, true, index, 0)));
    try (var copy = machine.copy()) {
      Stream.generate(copy::next)
          .takeWhile(Optional::isPresent)
          .forEach(it -> records.add(it.get()));
    }
    return records;
  }
}
