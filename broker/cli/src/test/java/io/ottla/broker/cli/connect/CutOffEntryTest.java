package io.ottla.broker.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.rule.Facts;
import io.ottla.broker.status.survey.Entry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A survey begins again only if its first broker is cut off, since each survey without a controller takes seconds. */
class CutOffEntryTest {
    private static PeerAddress at(int id) {
        return new PeerAddress("host", id);
    }

    @Test
    void theBrokersThatAreMissedAndMissNobodyAreAskedNext() {
        List<Entry.Member> members = Stream.of(1, 2, 3)
                .map(id -> new Entry.Member(id, at(id), false, Optional.empty()))
                .toList();
        Entry entry = new Entry(at(3), "c", members);
        Facts facts = new Facts().misses(3, Presence.RUNNING, List.of(1, 2));
        assertThat(Surveyor.betterInformed(facts.state(), entry)).isEmpty();

        facts.quorum = Optional.of(Quorum.INACTIVE);
        assertThat(Surveyor.betterInformed(facts.state(), entry)).containsExactly(at(1), at(2));

        facts.broker(1, Presence.SILENT).misses(2, Presence.RUNNING, List.of(1, 3));
        assertThat(Surveyor.betterInformed(facts.state(), entry)).isEmpty();
    }
}
