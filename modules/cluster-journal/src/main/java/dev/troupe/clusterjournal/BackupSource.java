package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.BackupBegun;
import dev.troupe.clusterjournal.Journal.BackupEnded;
import dev.troupe.clusterjournal.Journal.Entities;
import dev.troupe.clusterjournal.Journal.Entity;
import dev.troupe.clusterjournal.Journal.Found;
import dev.troupe.clusterjournal.Journal.OrderedPage;
import dev.troupe.clusterjournal.Journal.Part;
import dev.troupe.clusterjournal.Journal.Question;
import dev.troupe.clusterjournal.Journal.ReadEntities;
import dev.troupe.clusterjournal.Journal.ReadOrder;
import dev.troupe.clusterjournal.Journal.ReadPart;
import dev.troupe.clusterjournal.Journal.SavePart;
import dev.troupe.clusterjournal.Journal.Wanted;
import dev.troupe.clusterjournal.Order.Kind;
import dev.troupe.clusterjournal.Routes.Answered;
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

/**
 * Reads a backup, group by group and id by id, while actors write. In memory are a page and a
 * snapshot.
 */
final class BackupSource {

  /**
   * @param read and not told yet
   * @param slices from which that is
   * @param next what is to be asked of them then
   * @param later and of others
   * @param missed a snapshot that could not be read
   */
  private record At(
      List<Entity> read,
      Slices slices,
      Optional<ReadEntities> next,
      List<ReadEntities> later,
      Optional<Found> missed) {

    /** Before the first of these is asked. */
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

    /** Where the slices are in several groups, each goes on from here: that of the id first. */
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

  /** How the groups are asked: about the first of the slices, and those that are in its group. */
  @FunctionalInterface
  interface Groups {
    CompletionStage<Answered> read(Slices slices, Function<Slices, Question> question);
  }

  private final long backup;
  private final Groups groups;

  /**
   * @param backup another number for each
   */
  BackupSource(long backup, Groups groups) {
    this.backup = backup;
    this.groups = groups;
  }

  /** As a {@link BackupFile} has them. */
  Source<Object, NotUsed> records() {
    At start = At.before(List.of(ReadEntities.FIRST));
    return Source.<Object>single(new BackupBegun(backup))
        .concatLazy(Source.unfoldAsync(start, this::step).mapConcat(records -> records))
        .concatLazy(Source.lazyCompletionStage(() -> end(Slices.ALL, 0)));
  }

  private CompletionStage<Optional<Pair<At, List<Object>>>> step(At at) {
    if (!at.read().isEmpty()) {
      return tell(at.read().getFirst(), at).thenApply(Optional::of);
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

  /** With its snapshot; if that is deleted meanwhile, there is a newer one, and newer events. */
  private CompletionStage<Pair<At, List<Object>>> tell(Entity entity, At at) {
    var records = new ArrayList<Object>(List.of(entity));
    return parts(entity.id(), entity.newest(), 0, records)
        .handle(
            (all, failure) -> {
              if (failure == null) {
                var rest = at.read().subList(1, at.read().size());
                return Pair.create(at.with(rest, at.next(), Optional.empty()), records);
              }
              Throwable cause = JournalGroups.cause(failure);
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
                          id, Claims.NOBODY, found.snapshot(), part, found.parts(), read.bytes()));
                  return parts(id, found, part + 1, records);
                });
  }

  /** Behind everything that was read. */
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
