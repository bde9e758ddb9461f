package dev.troupe.scenarios.coordination;

import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.CoordinationState;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Event;
import dev.troupe.coordination.config.Key.Events;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.ratelimit.Limit;
import dev.troupe.core.node.WallClock;
import dev.troupe.scenarios.coordination.DefectiveCoordination.Lack;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;

/** Common omissions in coordination services, one per twin. */
enum Defects implements Lack {

  /** A lock without expiry. */
  EXPIRY {
    @Override
    public Step<CoordinationState> apply(CoordinationState state, Change<?> change, long time) {
      return state.apply(
          change instanceof Lease.Grant(String owner, long millis)
              ? new Lease.Grant(owner, Duration.ofDays(300).toMillis())
              : change,
          time);
    }
  },

  /** Releases the lock without checking its owner, like deleting a key. */
  OWNER {
    @Override
    public Step<CoordinationState> apply(CoordinationState state, Change<?> change, long time) {
      if (change instanceof Lock.Release(String name, long lease)) {
        var view = (Lock.View) state.answer(new Lock.Look(name)).orElseThrow();
        if (!view.holders().isEmpty()) {
          return state.apply(new Lock.Release(name, view.holders().getFirst().lease()), time);
        }
      }
      return state.apply(change, time);
    }
  },

  /** Ignores the conditions of a write. */
  CONDITION {
    @Override
    public Step<CoordinationState> apply(CoordinationState state, Change<?> change, long time) {
      return state.apply(
          change instanceof Key.Write write
              ? new Key.Write(write.lease(), List.of(), write.then())
              : change,
          time);
    }
  },

  /** Reports only the latest change of each key, like polling. */
  HISTORY {
    @Override
    public Object told(Object answer) {
      if (!(answer instanceof Events(var events, long upTo))) {
        return answer;
      }
      var newest = new LinkedHashMap<String, Event>();
      events.forEach(event -> newest.put(event.key(), event));
      return new Events(List.copyOf(newest.values()), upTo);
    }
  },

  /** Deletes a job when a worker takes it. */
  VISIBILITY {
    @Override
    public Step<CoordinationState> apply(CoordinationState state, Change<?> change, long time) {
      if (change instanceof Job.Complete) {
        return Step.of(state, new Job.Done());
      }
      var step = state.apply(change, time);
      if (!(step.reply() instanceof Job.Taken taken)) {
        return step;
      }
      var gone = step.state().apply(new Job.Complete(taken.job(), taken.token()), time);
      return Step.of(gone.state(), taken);
    }
  },

  /** Each node has the whole limit. */
  SHARES {
    @Override
    public Step<CoordinationState> apply(CoordinationState state, Change<?> change, long time) {
      return change instanceof Limit.Claim claim
          ? Step.of(
              state, new Limit.Share(THOUSANDTHS * Math.min(claim.wanted(), claim.perSecond())))
          : state.apply(change, time);
    }
  };

  /** A {@link Limit.Share} counts thousandths of a permit per second. */
  private static final long THOUSANDTHS = 1_000;

  /** Expires leases by each member's wall clock. */
  static Lack monotonicTime(WallClock wall) {
    return new Lack() {
      @Override
      public long time(long ofTheGroup) {
        return wall.now().toEpochMilli();
      }
    };
  }
}
