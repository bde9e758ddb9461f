package dev.troupe.clusterjournal.contract;

import dev.troupe.clusterjournal.contract.Program.Shape;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventSeq;

/** Reads an event as two, one or none, depending on its {@link Shape}. */
public final class SplittingAdapter implements EventAdapter {

  /** The manifest of an event without tags. Those with tags do not pass this adapter on a write. */
  static final String UNTAGGED = "untagged";

  /** Returns the settings that bind this adapter in a journal's section. */
  static String boundIn(String journal) {
    return """
        %s {
          event-adapters.split = "%s"
          event-adapter-bindings { "java.lang.String" = split }
        }
        """
        .formatted(journal, SplittingAdapter.class.getName());
  }

  @Override
  public String manifest(Object event) {
    return UNTAGGED;
  }

  @Override
  public Object toJournal(Object event) {
    return event;
  }

  @Override
  public EventSeq fromJournal(Object event, String manifest) {
    String text = manifest + ":" + event;
    if (text.contains(Shape.DROPPED.name())) {
      return EventSeq.empty();
    }
    return text.contains(Shape.SPLIT.name())
        ? EventSeq.create("a" + text, "b" + text)
        : EventSeq.single(text);
  }
}
