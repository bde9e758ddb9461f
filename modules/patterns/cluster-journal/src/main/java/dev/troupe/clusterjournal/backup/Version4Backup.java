package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Journal.BackupBegun;
import dev.troupe.clusterjournal.protocol.Journal.BackupEnded;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.OfId;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Slices;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** A file in the format of version 4, which has only the journal, read entity by entity. */
final class Version4Backup implements BackupSource {

  final Tally tally = new Tally();

  private final Path file;
  private final Set<String> erased;
  private final Summary summary;

  /** Reads the whole file, and throws unless it is complete. */
  Version4Backup(Path file) throws IOException {
    this.file = file;
    var erasures = new ErasedEntities();
    try (var reader = new BackupReader(file)) {
      Object first = reader.next().orElse(null);
      Object last = first;
      Catalog catalog = Catalog.NONE;
      for (var next = reader.next(); next.isPresent(); next = reader.next()) {
        last = next.get();
        catalog = last instanceof Catalog it ? it : catalog;
        erasures.add(last);
        tally.add(last);
      }
      if (!(first instanceof BackupBegun(long backup)
          && last instanceof BackupEnded(long position))) {
        throw BackupReader.damaged(file, "its first or last record is missing");
      }
      var consumers =
          catalog.consumers().stream()
              .map(it -> new SetConsumer(it.name(), Optional.of(it.position()), Slices.ALL))
              .toList();
      this.summary = new Summary(backup, catalog.gaps(), consumers, position, catalog.lastToken());
    }
    this.erased = erasures.ids();
  }

  @Override
  public Summary summary() {
    return summary;
  }

  @Override
  public Source<Object, NotUsed> records() {
    return Source.unfoldResource(
            () -> new BackupReader(file), BackupReader::next, BackupReader::close)
        .filter(
            record ->
                record instanceof Entity entity && !erased.contains(entity.id())
                    || record instanceof OfId it && !erased.contains(it.id()));
  }

  @Override
  public void close() {
    // The stream closes the file.
  }
}
