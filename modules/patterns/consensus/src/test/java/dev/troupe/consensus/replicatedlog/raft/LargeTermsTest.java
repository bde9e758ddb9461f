package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.append;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Terms have 64 bits: as a number of 32 bits this one would be 1. */
class LargeTermsTest {

  private static final long LARGE = (1L << 32) + 1;

  @Test
  void aTermBeyond32BitsIsNewerThanASmallOne() {
    var member = new MemberFixture("").at(1_300).hear("n2", 7, append(0, 0, 0)).store();
    member.hear("n3", LARGE, append(0, 0, 0)).store();
    assertThat(member.term()).isEqualTo(LARGE);
    member.hear("n2", 7, append(0, 0, 0)).store();
    assertThat(member.term()).isEqualTo(LARGE);
  }

  @Test
  void aLogThatEndsInATermBeyond32BitsIsNewerThanOneOfASmallTerm() {
    var stored =
        MemberFixture.image(LARGE, Optional.empty(), Optional.empty(), List.of(entry(1, LARGE)));
    var voter = new MemberFixture("n1", "", stored).at(1_300);
    voter.hear("n2", LARGE + 1, new RequestVote(50, 7, false)).store();
    assertThat(voter.sentTo("n2")).containsExactly(new Vote(false));
  }
}
