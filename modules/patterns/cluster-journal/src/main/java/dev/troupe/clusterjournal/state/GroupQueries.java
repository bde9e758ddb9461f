package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin;
import dev.troupe.clusterjournal.protocol.Admin.Catalog;
import dev.troupe.clusterjournal.protocol.Admin.PlanErasure;
import dev.troupe.clusterjournal.protocol.Admin.ReadCatalog;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Files;
import dev.troupe.clusterjournal.protocol.Journal.FindSnapshot;
import dev.troupe.clusterjournal.protocol.Journal.GroupsBegun;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.clusterjournal.protocol.Journal.ReadChunk;
import dev.troupe.clusterjournal.protocol.Journal.ReadEntities;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadFiles;
import dev.troupe.clusterjournal.protocol.Journal.ReadGroups;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.ReadRestore;
import dev.troupe.clusterjournal.protocol.Journal.ReadState;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.protocol.Split;
import java.io.IOException;
import java.util.Optional;

/** Answers queries from a group's state. */
record GroupQueries(GroupState state) {

  Object answer(Query query) throws IOException {
    if (state.restoring.isInProgress()
        && !(query instanceof ReadGroups
            || query instanceof ReadRestore
            || query instanceof Admin.ReadUse
            || query instanceof ReadFiles
            || query instanceof ReadCatalog
            || query instanceof Admin.ReadDowned
            || query instanceof Split.Look)) {
      throw new IllegalStateException(Restoring.IN_PROGRESS);
    }
    Optional<Object> obstacle = state.elsewhere(query);
    return obstacle.isPresent() ? obstacle.get() : read(query);
  }

  Object read(Query query) throws IOException {
    return switch (query) {
      case Split.Look it -> state.ownership.answer(it);
      case ReadFiles any -> new Files(state.files.offer());
      case ReadGroups any -> new GroupsBegun(state.layout.initialGroups());
      case ReadCatalog any ->
          new Catalog(
              state.layout.layout(),
              state.positions.gaps(),
              state.consumers.all(),
              state.writers.lastToken());
      case Admin.ReadDowned any -> state.downed.read();
      case PlanErasure it -> state.erasure.plan(it);
      case ReadEntities it -> state.copies.read(it, state.consumers.needed());
      case Admin.ReadUse any -> state.restoring.use();
      case ReadRestore(long backup) -> state.restoring.look(backup);
      case ReadState(var id) -> state.states.read(id);
      case ReadHighest(var id) -> new Highest(state.events.head(new EntityKeys(id)).highest());
      case ReadOrder it -> state.positions.read(it, content(it.kind()));
      case RowRequests.Probe any when state.hasRows() -> new Journal.Done();
      case RowRequests.Probe any ->
          throw new IllegalArgumentException(Code.NEEDS_UPGRADE.attachTo(Journal.NEEDS_UPGRADE));
      case RowRequests.Get it -> state.rows.read(it);
      case RowRequests.Scan it -> state.rows.read(it);
      case ReadChunk it -> state.chunks.read(it);
      case ReadEvents it -> state.events.read(it);
      case FindSnapshot(var id, var range) -> state.snapshots.newest(new EntityKeys(id), range);
      case ReadPart(var id, var snapshot, int part) ->
          state.snapshots.part(new EntityKeys(id), snapshot, part);
    };
  }

  private PositionIndex.Content content(Kind kind) throws IOException {
    return switch (kind) {
      case IDS, STATE_IDS -> (id, number, position) -> Optional.of(new byte[0]);
      case STATES -> (id, number, position) -> Optional.of(state.states.read(id).bytes());
      case EVENTS -> {
        var needed = state.consumers.needed();
        yield (id, number, position) -> state.events.find(id, number, position, needed);
      }
    };
  }
}
