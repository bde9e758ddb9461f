package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin.Amend;
import dev.troupe.clusterjournal.protocol.Admin.Identity;
import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Admin.Membership;
import dev.troupe.clusterjournal.protocol.Admin.Register;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The journal's identity and layout, as this group's log has recorded them.
 *
 * <p>The initial number of groups is stored under the key 0, 0, 'g' (4 bytes), and the {@link
 * Layout} under 0, 0, 'l'.
 */
final class StoredLayout {

  private static final byte[] INITIAL_GROUPS = EntityKeys.ofGroup('g');
  private static final byte[] LAYOUT = EntityKeys.ofGroup('l');

  private final LsmTree tree;
  private volatile int initialGroups;
  private volatile Layout registered = Layout.NONE;

  StoredLayout(LsmTree tree) {
    this.tree = tree;
  }

  /** Reloads the cache after the tree was replaced. */
  void reload() throws IOException {
    initialGroups = tree.get(INITIAL_GROUPS).map(it -> ByteBuffer.wrap(it).getInt()).orElse(0);
    registered = tree.get(LAYOUT).map(it -> (Layout) Journal.CODEC.message(it)).orElse(Layout.NONE);
  }

  /** Returns the initial number of groups, or 0 if it is not recorded yet. */
  int initialGroups() {
    return initialGroups;
  }

  /** The first write records the initial number of groups, and later ones must agree. */
  Optional<Refused> begin(int groups) {
    if (initialGroups == 0) {
      initialGroups = groups;
      tree.put(INITIAL_GROUPS, ByteBuffer.allocate(Integer.BYTES).putInt(groups).array());
    }
    return initialGroups == groups
        ? Optional.empty()
        : Optional.of(new Refused(Journal.otherGroupCount(initialGroups, groups)));
  }

  Identity apply(Register change) {
    Layout next = registered.with(new Layout(change.journal(), change.groups()));
    if (next.journal() == change.journal()) {
      store(next);
    }
    return new Identity(registered.journal());
  }

  /** Returns whether the change has added lost disks. */
  boolean apply(Amend change) {
    Layout before = registered;
    store(before.with(change.layout()));
    return !registered.lostDisks().equals(before.lostDisks());
  }

  private void store(Layout next) {
    if (!next.equals(registered)) {
      registered = next;
      tree.put(LAYOUT, Journal.CODEC.bytes(next));
    }
  }

  /** Returns the layout, including initial groups that have not registered. Any thread. */
  Layout layout() {
    var initial =
        IntStream.range(0, initialGroups).mapToObj(it -> new Membership(it, 0, List.of()));
    return registered.with(new Layout(0, initial.toList()));
  }
}
