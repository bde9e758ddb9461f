package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Admin.Gap;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/** The verified content of a backup, in a form that does not depend on its groups. */
@API(status = API.Status.INTERNAL)
public interface BackupSource extends Closeable {

  /**
   * @param backup identifies the content, so that an interrupted restore can continue
   * @param position no event or state has a higher one
   * @param lastToken the highest fencing token of an entity or a leader
   */
  record Summary(
      long backup, List<Gap> gaps, List<SetConsumer> consumers, long position, long lastToken) {}

  Summary summary() throws IOException;

  /**
   * Returns the records of the entities: {@code Entity}, {@code SaveChunk} and {@code SavePart}.
   */
  Source<Object, NotUsed> records();
}
