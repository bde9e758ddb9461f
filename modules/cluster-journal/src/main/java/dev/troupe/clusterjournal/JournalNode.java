package dev.troupe.clusterjournal;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.node.NodeContext;
import dev.troupe.journal.JournalFailureSetup;
import dev.troupe.journal.JournalStorageSetup;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.FileStorage;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageLock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Keeps a copy of a group on this node: its member, its files, and who copies and merges these. */
final class JournalNode {

  /** The log below is on this node's own disk, whatever the journal of the system is. */
  private static final Replicator.Plugins OWN =
      new Replicator.Plugins("troupe.journal", "troupe.snapshot-store");

  private JournalNode() {}

  /** When the member's disk fails it stops, and so must the node. */
  static Behavior<Void> create(
      NodeContext node,
      ClusterJournalSettings settings,
      int number,
      ReplicatedLogSettings log,
      Splitter splitter) {
    String group = ClusterJournalSettings.group(number);
    return Behaviors.setup(
        context -> {
          Storage storage = storage(context, settings.folder(), group);
          StorageLock lock = storage.lock();
          var member = member(context, node, group, storage, log, settings.spareLag());
          context.watch(member);
          context.spawn(Growth.create(member, splitter), "growth");
          return Behaviors.receive(Void.class)
              .onSignal(Terminated.class, ended -> fail(context, group, ended))
              .onSignal(
                  PostStop.class,
                  stop -> {
                    lock.close();
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private static Storage storage(ActorContext<?> context, String folder, String group)
      throws IOException {
    var given =
        Adapter.toClassic(context.getSystem()).settings().setup().get(JournalStorageSetup.class);
    return given.isPresent()
        ? given.get().journal(ClusterJournalSettings.PATH + "." + group)
        : FileStorage.open(Path.of(folder, group));
  }

  private static ActorRef<ReplicatedLog.Command> member(
      ActorContext<?> context,
      NodeContext node,
      String group,
      Storage storage,
      ReplicatedLogSettings log,
      Duration spareLag) {
    var exchange =
        context.spawn(
            FileExchange.create(node, group, log.founders().voters(), storage),
            "files",
            DispatcherSelector.blocking());
    var merging = context.spawn(merging(), "merging", DispatcherSelector.blocking());
    var machine = new AtomicReference<JournalMachine>();
    var helper =
        new JournalMachine.Helper() {
          @Override
          public void fetch(List<String> files) {
            exchange.tell(new FileExchange.Fetch(files));
          }

          @Override
          public void merge(LsmTree.Writing writing) {
            merging.tell(new Merge(writing, machine.get()));
          }
        };
    machine.set(new JournalMachine(storage, helper, spareLag));
    return context.spawn(Replicator.create(node, group, machine::get, log, OWN), "member");
  }

  private record Merge(LsmTree.Writing writing, JournalMachine machine) {}

  /** What cannot be merged now stays in several files, and is tried again. */
  private static Behavior<Merge> merging() {
    return Behaviors.receive(
        (context, merge) -> {
          try {
            merge.writing().write();
          } catch (IOException e) {
            context
                .getLog()
                .warn("Files of the journal are not merged this time: {}", e.toString());
          }
          merge.machine().merged();
          return Behaviors.same();
        });
  }

  private static Behavior<Void> fail(ActorContext<?> context, String group, Terminated ended) {
    var cause =
        new IllegalStateException(
            "this node's member of %s has ended: what it promises from now on it would forget. Start the node again"
                .formatted(group),
            ended instanceof ChildFailed failed ? failed.cause() : null);
    context.getLog().error("The cluster's journal has failed on this node", cause);
    JournalFailureSetup.of(Adapter.toClassic(context.getSystem())).accept(cause);
    return Behaviors.stopped();
  }
}
