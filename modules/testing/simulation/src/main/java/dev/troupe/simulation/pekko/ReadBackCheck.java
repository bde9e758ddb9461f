package dev.troupe.simulation.pekko;

import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import scala.jdk.javaapi.CollectionConverters;
import scala.util.Try;

/** Fails the run when an event or snapshot does not survive its serializer. */
final class ReadBackCheck {

  private ReadBackCheck() {}

  /** Checks a message if it asks a journal or a snapshot store to write. */
  static void inspect(Life node, Object message) {
    if (message instanceof JournalProtocol.WriteMessages request) {
      for (var envelope : CollectionConverters.asJava(request.messages())) {
        if (envelope instanceof AtomicWrite write) {
          for (var event : CollectionConverters.asJava(write.payload())) {
            Object value = event.payload() instanceof Tagged t ? t.payload() : event.payload();
            check(node, "an event", event.persistenceId(), value);
          }
        }
      }
    } else if (message instanceof SnapshotProtocol.SaveSnapshot request) {
      check(node, "a snapshot", request.metadata().persistenceId(), request.snapshot());
    }
  }

  private static void check(Life node, String kind, String persistenceId, Object written) {
    Serialization serialization = node.serialization();
    Try<byte[]> bytes = serialization.serialize(written);
    if (bytes.isFailure()) {
      return; // The plugin rejects the write, and so nothing unreadable is stored.
    }
    Serializer serializer = serialization.findSerializerFor(written);
    Try<Object> read =
        serialization.deserialize(
            bytes.get(), serializer.identifier(), Serializers.manifestFor(serializer, written));
    if (read.isFailure()) {
      Throwable cause = read.failed().get();
      fail(node, kind, persistenceId, written, "cannot be deserialized: " + cause, cause);
    } else {
      Difference.between(written, read.get())
          .ifPresent(
              difference ->
                  fail(
                      node,
                      kind,
                      persistenceId,
                      written,
                      "changes when read back: " + difference,
                      null));
    }
  }

  private static void fail(
      Life node, String kind, String id, Object written, String problem, Throwable cause) {
    node.loop()
        .fail(
            "%s of class %s, written by '%s' on %s, %s. The actor would not recover its state"
                .formatted(
                    kind, written.getClass().getName(), Difference.show(id), node.name(), problem),
            cause);
  }
}
