package dev.troupe.pekko;

import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apiguardian.api.API;

/** Inspects the messages that a journal or a snapshot store receives, which its SPI hides. */
@API(status = API.Status.INTERNAL)
public final class PluginRequests {

  private PluginRequests() {}

  /** Returns the persistent actor that a message is for, or else its sender. */
  public static ActorRef requester(Object message, ActorRef sender) {
    return switch (message) {
      case JournalProtocol.WriteMessages it -> it.persistentActor();
      case JournalProtocol.ReplayMessages it -> it.persistentActor();
      case JournalProtocol.DeleteMessagesTo it -> it.persistentActor();
      default -> sender;
    };
  }

  public static boolean isRecovery(Object message) {
    return message instanceof JournalProtocol.ReplayMessages
        || message instanceof SnapshotProtocol.LoadSnapshot;
  }
}
