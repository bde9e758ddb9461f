package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.Gap;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.Archive.Mark;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.Archive.Section;
import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.ChunkedValue.Owner;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.protocol.Journal.Entities;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.GroupsBegun;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.ReadEntities;
import dev.troupe.clusterjournal.protocol.Journal.ReadGroups;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split;
import dev.troupe.clusterjournal.state.ReplayedGroup;
import dev.troupe.log.storage.Storage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * The state at one point of a backup. The journal's groups are rebuilt in temporary folders, and
 * read entity by entity. The transcript of every other group becomes the snapshot of a {@linkplain
 * #seedId reserved id}, where it waits until that group runs. Blocks.
 */
@API(status = API.Status.INTERNAL)
public final class ReplayedBackup implements BackupSource {

  /** Opens the temporary folder for a group. */
  public interface Folders {
    Storage open(String group) throws IOException;
  }

  /** The size of a part of a seed, which must fit into a command of any group. */
  private static final int SEED_PART_BYTES = 16_000;

  private final Point point;
  private final SortedMap<Integer, ReplayedGroup> groups = new TreeMap<>();
  private final SortedMap<String, ByteArrayOutputStream> transcripts = new TreeMap<>();

  /** The slices of each group that has any. */
  private final SortedMap<Integer, Slices> slices = new TreeMap<>();

  ReplayedBackup(List<Path> files, Point point, Folders temporary, Consumer<String> progress)
      throws IOException {
    this.point = point;
    try {
      var replay = new Replay((section, data) -> apply(section, data, temporary));
      for (int i = 0; i < files.size(); i++) {
        progress.accept("replaying file %d of %d".formatted(i + 1, files.size()));
        replay.read(files.get(i), point::equals);
      }
      transcripts.keySet().retainAll(point.groups().keySet());
      assignSlices();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  public static String seedId(String group) {
    return "troupe-restored-group|" + group;
  }

  private void apply(Section section, InputStream data, Folders temporary) throws IOException {
    Optional<Integer> number = ClusterJournalSettings.numberOf(section.group());
    if (number.isPresent()) {
      if (!groups.containsKey(number.get())) {
        groups.put(number.get(), new ReplayedGroup(number.get(), temporary.open(section.group())));
      }
      groups.get(number.get()).apply(section, data);
    } else {
      if (section.whole()) {
        transcripts.put(section.group(), new ByteArrayOutputStream());
      }
      data.transferTo(transcripts.get(section.group()));
    }
  }

  /** A split takes the upper slices of a lower group, which has them until the copy is complete. */
  private void assignSlices() throws IOException {
    int initial = Math.max(1, groups.get(0).read(new ReadGroups(), GroupsBegun.class).count());
    for (int number : groups.keySet()) {
      var taking = groups.get(number).read(new Split.ReadStanding(), Split.Standing.class).taking();
      if (number < initial) {
        slices.put(number, Slices.ofGroup(number, initial));
      } else if (taking.isPresent() && taking.get().whole()) {
        Slices taken = taking.get().share().slices();
        slices.replaceAll(
            (lower, it) -> it.overlap(taken) ? new Slices(it.from(), taken.from() - 1) : it);
        slices.put(number, taken);
      }
    }
  }

  /**
   * Each group has counted its own positions, so those that it issued later are a gap of its own.
   */
  @Override
  public Summary summary() throws IOException {
    var gaps = new LinkedHashSet<Gap>();
    var consumers = new ArrayList<SetConsumer>();
    var ends = new TreeMap<Integer, Long>();
    long token = point.groups().values().stream().mapToLong(Mark::term).max().orElseThrow();
    for (int number : slices.keySet()) {
      Catalog catalog = groups.get(number).read(new ReadCatalog(), Catalog.class);
      gaps.addAll(catalog.gaps());
      for (var it : catalog.consumers()) {
        consumers.add(
            new SetConsumer(
                it.name(),
                Optional.of(it.position()),
                slices.get(number),
                it.only(),
                it.description()));
      }
      token = Math.max(token, catalog.lastToken());
      ends.put(
          number, groups.get(number).read(ReadOrder.end(Slices.ALL), OrderedPage.class).newest());
    }
    long position = Collections.max(ends.values());
    ends.values().removeIf(end -> end == position);
    ends.forEach(
        (number, end) -> gaps.add(new Gap(end, position + 1, Optional.of(slices.get(number)))));
    return new Summary(point.id(), List.copyOf(gaps), consumers, position, token);
  }

  @Override
  public Source<Object, NotUsed> records() {
    return Source.from(slices.keySet())
        .flatMapConcat(
            number ->
                Source.unfoldResource(
                    () -> new Cursor(groups.get(number), slices.get(number)),
                    Cursor::next,
                    cursor -> {}))
        .concatLazy(Source.from(transcripts.keySet()).map(this::seed))
        .mapConcat(records -> records);
  }

  private List<Object> seed(String group) {
    var all = ByteBuffer.wrap(transcripts.get(group).toByteArray());
    var snapshot = new Journal.Snapshot(Math.max(0, point.at()), point.at());
    return List.copyOf(
        SavePart.of(seedId(group), Journal.NO_WRITER, snapshot, all, SEED_PART_BYTES));
  }

  /** Reads the entities of one group. */
  private static final class Cursor {
    private final ReplayedGroup group;
    private final Slices slices;
    private final Deque<Entity> page = new ArrayDeque<>();
    private Optional<ReadEntities> next = Optional.of(ReadEntities.FIRST);
    private Optional<RowRequests.Scan> nextRows = Optional.empty();
    private String lastId = "";

    Cursor(ReplayedGroup group, Slices slices) {
      this.group = group;
      this.slices = slices;
    }

    /**
     * Returns a part of an entity, after the chunks of its large values and before its snapshot.
     * Its rows follow its first part.
     */
    Optional<List<Object>> next() throws IOException {
      if (nextRows.isPresent()) {
        return Optional.of(rows(nextRows.get()));
      }
      while (page.isEmpty() && next.isPresent()) {
        Entities read = group.read(next.get().in(slices), Entities.class);
        page.addAll(read.all());
        next = read.next();
      }
      Entity entity = page.poll();
      if (entity == null) {
        return Optional.empty();
      }
      String id = entity.id();
      if (!id.equals(lastId)) {
        lastId = id;
        nextRows = Optional.of(rowsAfter(""));
      }
      var records = new ArrayList<Object>();
      if (entity.state().isPresent()) {
        var state = entity.state().get();
        addChunks(Owner.state(id, state.revision()), state.bytes(), records);
      }
      for (Placed it : entity.events()) {
        addChunks(Owner.event(id, it.event().number()), it.event().bytes(), records);
      }
      records.add(entity);
      Found found = entity.newest();
      for (int part = 0; part < found.parts(); part++) {
        byte[] bytes = bytes(new ReadPart(id, found.snapshot(), part));
        records.add(
            new SavePart(id, Journal.NO_WRITER, found.snapshot(), part, found.parts(), bytes));
      }
      return Optional.of(records);
    }

    private RowRequests.Scan rowsAfter(String key) {
      return new RowRequests.Scan(lastId, "", key, Integer.MAX_VALUE);
    }

    private List<Object> rows(RowRequests.Scan query) throws IOException {
      var found = group.read(query, RowRequests.Result.class);
      nextRows = found.next().map(this::rowsAfter);
      return found.version() == 0
          ? List.of()
          : List.of(new RowRequests.Copy(lastId, found.version(), found.rows()));
    }

    private void addChunks(Owner owner, byte[] stored, List<Object> records) throws IOException {
      Optional<ChunkedValue> value = ChunkedValue.of(stored);
      for (int i = 0; i < value.map(ChunkedValue::chunks).orElse(0); i++) {
        ChunkId chunk = owner.chunk(value.get(), i);
        records.add(
            new SaveChunk(
                owner.id(), Journal.NO_WRITER, chunk, bytes(new ReadChunk(owner.id(), chunk))));
      }
    }

    private byte[] bytes(Query query) throws IOException {
      return group.read(query, Journal.Part.class).bytes();
    }
  }

  @Override
  public void close() throws IOException {
    for (ReplayedGroup group : groups.values()) {
      group.close();
    }
  }
}
