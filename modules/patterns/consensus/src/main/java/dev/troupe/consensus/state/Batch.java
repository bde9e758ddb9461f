package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.Bytes;
import java.util.List;
import org.apiguardian.api.API;

/** Lets a busy client put several changes into one log entry. The names and fields are stored. */
@API(status = API.Status.INTERNAL)
public final class Batch {

  private Batch() {}

  /** The format of a state that applies {@link Changes}, and may defer a change. */
  public interface Form {

    /** Returns whether this change may share a log entry with others. */
    boolean batches(Ask.Change<?> change);
  }

  /** Applies encoded changes in order, each as if it were alone. */
  public record Changes(List<Bytes> all) implements Ask.Change<Replies> {
    @Override
    public int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_4;
    }
  }

  /** The replies to the first changes. The others were not applied. */
  public record Replies(List<Bytes> first) {}
}
