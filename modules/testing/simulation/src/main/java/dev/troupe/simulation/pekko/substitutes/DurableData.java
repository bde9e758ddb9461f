package dev.troupe.simulation.pekko.substitutes;

import com.typesafe.config.Config;
import dev.troupe.log.storage.ReadFile;
import dev.troupe.log.storage.Storage;
import dev.troupe.simulation.pekko.DiskSetup;
import java.io.IOException;
import java.io.NotSerializableException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.cluster.ddata.DurableStore;
import org.apache.pekko.cluster.ddata.DurableStore.DurableDataEnvelope;
import org.apache.pekko.cluster.ddata.Replicator$Internal$DeletedData$;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apiguardian.api.API;

/**
 * Stores durable Distributed Data on the node's simulated disk instead of LMDB, one file per key.
 * Cluster Sharding uses it for remembered entities.
 */
@API(status = API.Status.INTERNAL)
public final class DurableData extends AbstractActor {

  private static final String WRITING = "+"; // not the encoding of any key

  private final SerializerWithStringManifest serializer;
  private final Storage folder;

  /** Called by Pekko. */
  public DurableData(Config unused) throws NotSerializableException {
    serializer =
        (SerializerWithStringManifest)
            SerializationExtension.get(context().system()).serializerFor(DurableDataEnvelope.class);
    folder =
        context()
            .system()
            .settings()
            .setup()
            .get(DiskSetup.class)
            .orElseThrow()
            .folder("distributed-data-" + self().path().parent().name());
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .matchEquals(DurableStore.LoadAll$.MODULE$, all -> load())
        .match(DurableStore.Store.class, this::store)
        .build();
  }

  private void load() throws IOException {
    Map<String, DurableDataEnvelope> found = new TreeMap<>();
    for (String name : folder.list()) {
      if (!name.equals(WRITING)) {
        found.put(URLDecoder.decode(name, StandardCharsets.UTF_8), read(name));
      }
    }
    if (!found.isEmpty()) {
      var data = scala.jdk.javaapi.CollectionConverters.asScala(found);
      sender().tell(new DurableStore.LoadData(scala.collection.immutable.Map.from(data)), self());
    }
    sender().tell(DurableStore.LoadAllCompleted$.MODULE$, self());
  }

  private DurableDataEnvelope read(String name) throws IOException {
    var bytes = ByteBuffer.allocate((int) folder.size(name));
    try (ReadFile file = folder.openForRead(name)) {
      while (bytes.hasRemaining()) {
        file.read(bytes, bytes.position());
      }
    }
    String manifest =
        serializer.manifest(new DurableDataEnvelope(Replicator$Internal$DeletedData$.MODULE$));
    return (DurableDataEnvelope) serializer.fromBinary(bytes.array(), manifest);
  }

  private void store(DurableStore.Store asked) {
    boolean isStored = write(asked.key(), serializer.toBinary(asked.data()));
    if (asked.reply().isDefined()) {
      var reply = asked.reply().get();
      reply.replyTo().tell(isStored ? reply.successMsg() : reply.failureMsg(), self());
    }
  }

  private boolean write(String key, byte[] data) {
    try {
      if (folder.list().contains(WRITING)) {
        folder.delete(WRITING); // left over from a crash
      }
      try (var file = folder.openForAppend(WRITING)) {
        file.append(ByteBuffer.wrap(data));
        file.force();
      }
      folder.rename(WRITING, URLEncoder.encode(key, StandardCharsets.UTF_8));
      folder.forceFolder();
      return true;
    } catch (IOException diskFails) {
      return false;
    }
  }
}
