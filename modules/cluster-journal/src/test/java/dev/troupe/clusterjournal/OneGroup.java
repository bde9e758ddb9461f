package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Answers;
import dev.troupe.clusterjournal.Journal.Change;
import dev.troupe.clusterjournal.Journal.Changes;
import dev.troupe.clusterjournal.Journal.Question;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A member without its log: it does at once what it is asked. */
final class OneGroup {
  private final JournalMachine machine;
  private long index;

  OneGroup(Path folder) throws IOException {
    machine = new JournalMachine(FileStorage.open(folder), null, Duration.ZERO);
  }

  Object change(Change change) {
    var one = new Changes(List.of(Journal.FORM.bytes(change)));
    var answers = (Answers) Journal.FORM.message(machine.apply(++index, Journal.FORM.bytes(one)));
    return Journal.FORM.message(answers.all().getFirst());
  }

  Object ask(Question question) {
    return Journal.FORM.message(machine.query(Journal.FORM.bytes(question)));
  }
}
