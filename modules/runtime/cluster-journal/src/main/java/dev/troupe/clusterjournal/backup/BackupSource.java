package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.client.ChunkReader;
import dev.troupe.clusterjournal.client.ChunkReader.Owner;
import dev.troupe.clusterjournal.client.Routes.Answered;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.BackupBegun;
import dev.troupe.clusterjournal.protocol.Journal.BackupEnded;
import dev.troupe.clusterjournal.protocol.Journal.Entities;
import dev.troupe.clusterjournal.protocol.Journal.Entity;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.Placed;
import dev.troupe.clusterjournal.protocol.Journal.Question;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.ReadEntities;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.SaveChunk;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.protocol.Slices;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Reads the records of a backup, group by group and id by id, while actors keep writing. It holds
 * one page and one snapshot in memory.
 */
@API(status = API.Status.INTERNAL)
public final class BackupSource {

  /**
   * The position of the stream.
   *
   * @param read entities that were read but not yet emitted
   * @param slices the slices that they came from
   * @param next the next query for those slices
   * @param later the first queries for the remaining slices
   * @param missed a snapshot that could not be read at the last attempt
   */
  private record At(
      List<Entity> read,
      Slices slices,
      Optional<ReadEntities> next,
      List<ReadEntities> later,
      Optional<Found> missed) {

    /** Returns the position before the first of these queries. */
    static At before(List<ReadEntities> all) {
      ReadEntities first = all.getFirst();
      return new At(
          List.of(),
          first.slices(),
          Optional.of(first),
          all.subList(1, all.size()),
          Optional.empty());
    }

    At with(List<Entity> read, Optional<ReadEntities> next, Optional<Found> missed) {
      return new At(read, slices, next, later, missed);
    }

    /** If a split has divided the slices, each part continues from here, the current id's first. */
    At with(ReadEntities asked, Answered it) {
      Slices some = it.share().slices();
      if (some.equals(slices)) {
        var page = (Entities) it.answer();
        return with(page.all(), page.next(), missed);
      }
      var all = new ArrayList<>(later);
      Slices rest = slices.after(some).orElseThrow();
      all.addFirst(asked.in(some));
      all.add(rest.overlap(Slices.of(asked.id())) ? 0 : 1, asked.in(rest));
      return before(all);
    }
  }

  /** Queries the group that has the first of the slices, about those of them that it has. */
  @FunctionalInterface
  public interface Groups {
    CompletionStage<Answered> read(Slices slices, Function<Slices, Question> question);
  }

  private final long backup;
  private final Groups groups;

  /**
   * @param backup a unique number for this backup
   */
  public BackupSource(long backup, Groups groups) {
    this.backup = backup;
    this.groups = groups;
  }

  /** Returns the records in the order of a {@link BackupFile}. */
  public Source<Object, NotUsed> records(Catalog catalog) {
    At start = At.before(List.of(ReadEntities.FIRST));
    return Source.<Object>from(
            catalog.equals(Catalog.NONE)
                ? List.of(new BackupBegun(backup))
                : List.of(new BackupBegun(backup), catalog))
        .concatLazy(Source.unfoldAsync(start, this::step).mapConcat(records -> records))
        .concatLazy(Source.lazyCompletionStage(() -> end(Slices.ALL, 0)));
  }

  private CompletionStage<Optional<Pair<At, List<Object>>>> step(At at) {
    if (!at.read().isEmpty()) {
      return withChunks(at.read().getFirst(), at).thenApply(Optional::of);
    }
    if (at.next().isEmpty()) {
      return at.later().isEmpty()
          ? CompletableFuture.completedStage(Optional.empty())
          : step(At.before(at.later()));
    }
    ReadEntities next = at.next().get();
    return groups
        .read(at.slices(), next::in)
        .thenApply(it -> Optional.of(Pair.create(at.with(next, it), List.of())));
  }

  /**
   * Emits the chunks of an entity's large values, and then the entity. If a value was deleted or
   * replaced meanwhile, this part of the entity is read again.
   */
  private CompletionStage<Pair<At, List<Object>>> withChunks(Entity entity, At at) {
    return chunks(entity)
        .thenCompose(
            chunks -> {
              if (chunks.isEmpty()) {
                long after =
                    entity.state().isPresent()
                        ? ReadEntities.NOTHING
                        : entity.events().getFirst().event().number() - 1;
                var again = Optional.of(new ReadEntities(entity.id(), after));
                return CompletableFuture.completedStage(
                    Pair.create(at.with(List.of(), again, at.missed()), List.of()));
              }
              return withSnapshot(entity, at)
                  .thenApply(it -> Pair.create(it.first(), concat(chunks.get(), it.second())));
            });
  }

  private CompletionStage<Optional<List<SaveChunk>>> chunks(Entity entity) {
    String id = entity.id();
    Function<ReadChunk, CompletionStage<Part>> group =
        query -> groups.read(Slices.of(id), same -> query).thenApply(it -> (Part) it.answer());
    var all =
        entity
            .state()
            .map(it -> ChunkReader.read(Owner.state(id, it.revision()), it.bytes(), group))
            .orElse(CompletableFuture.completedStage(Optional.of(List.of())));
    for (Placed placed : entity.events()) {
      var owner = Owner.event(id, placed.event().number());
      all =
          all.thenCombine(
              ChunkReader.read(owner, placed.event().bytes(), group),
              (some, more) -> some.flatMap(first -> more.map(rest -> concat(first, rest))));
    }
    return all;
  }

  private static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
    var both = new ArrayList<T>(first);
    both.addAll(second);
    return both;
  }

  /**
   * Emits an entity with its snapshot. If that was deleted meanwhile, the entity is read again to
   * get the newer snapshot and events.
   */
  private CompletionStage<Pair<At, List<Object>>> withSnapshot(Entity entity, At at) {
    var records = new ArrayList<Object>(List.of(entity));
    return parts(entity.id(), entity.newest(), 0, records)
        .handle(
            (all, failure) -> {
              if (failure == null) {
                var rest = at.read().subList(1, at.read().size());
                return Pair.create(at.with(rest, at.next(), Optional.empty()), records);
              }
              Throwable cause = Failures.cause(failure);
              var missed = Optional.of(entity.newest());
              if (!(cause instanceof IllegalArgumentException) || missed.equals(at.missed())) {
                throw new CompletionException(cause);
              }
              var again = Optional.of(new ReadEntities(entity.id(), entity.highest()));
              return Pair.create(at.with(List.of(), again, missed), List.of(entity));
            });
  }

  private CompletionStage<Object> parts(String id, Found found, int part, List<Object> records) {
    return part == found.parts()
        ? CompletableFuture.completedStage(records)
        : groups
            .read(Slices.of(id), same -> new ReadPart(id, found.snapshot(), part))
            .thenApply(it -> (Part) it.answer())
            .thenCompose(
                read -> {
                  records.add(
                      new SavePart(
                          id,
                          Journal.NO_WRITER,
                          found.snapshot(),
                          part,
                          found.parts(),
                          read.bytes()));
                  return parts(id, found, part + 1, records);
                });
  }

  /** Returns the last record, whose position is after everything that was read. */
  private CompletionStage<Object> end(Slices slices, long position) {
    return groups
        .read(slices, some -> new ReadOrder(Kind.IDS, Long.MAX_VALUE - 1, Wanted.ALL.in(some)))
        .thenCompose(
            it -> {
              long newest = Math.max(position, ((OrderedPage) it.answer()).newest());
              return slices
                  .after(it.share().slices())
                  .map(rest -> end(rest, newest))
                  .orElse(CompletableFuture.completedStage(new BackupEnded(newest)));
            });
  }
}
