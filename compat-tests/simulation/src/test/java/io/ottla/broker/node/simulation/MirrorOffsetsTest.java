package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteGroupsResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a group skips no record of a mirror. The source's broker 1 has four records, and its broker 2 has none. */
@Tag("full")
class MirrorOffsetsTest {
    private static final String GROUP = "group";
    private static final int TWO_ROUNDS_MS = 11_000;

    private final SimulatedSites sites =
            new SimulatedSites(new SplittableRandom(1), Set.of(ClusterPlan.Trait.SHORT_TOPIC));
    private final SimulatedCluster source = sites.source;
    private final ScriptedPartition origin = new ScriptedPartition(source);

    @BeforeEach
    void copyRecordsAndOffset() {
        source.found();
        source.clients().stopWriting();
        origin.create(List.of(1, 2));
        origin.configure("min.insync.replicas", "1");
        origin.configure("unclean.leader.election.enable", "true");
        commit(0);
        sites.startMirror();
        source.host(2).kill();
        origin.fill(4);
        commit(1);
        source.run(TWO_ROUNDS_MS);
        assertThat(copiedOffset()).isEqualTo(1);
    }

    @AfterEach
    void end() {
        sites.close();
    }

    private interface Request {
        void send(GroupOffsets group) throws IOException;
    }

    /** Repeats a request until the group's coordinator at the source has taken it. */
    private void ask(Request request) {
        var command = new SimulatedCommand(source, (calls, out) -> {
            while (true) {
                try {
                    Topics.none(calls);
                    int coordinator = Groups.coordinatorOf(calls, GROUP).orThrow(Reply::reason);
                    request.send(new GroupOffsets(calls, coordinator, GROUP, false));
                    out.accept("done");
                    return;
                } catch (IOException passing) {
                    calls.sleep(200);
                }
            }
        });
        assertThat(command.result()).isEqualTo("done");
    }

    private void commit(long next) {
        var offset = new GroupOffsets.Offset(origin.id().name(), origin.id().topicId(), next, "");
        ask(group -> group.store(List.of(offset)).partitions().getFirst().orThrow(Reply::reason));
    }

    private Long copiedOffset() {
        return SimulatedSites.offsetsAt(sites.mirror).get(0);
    }

    /** Replaces the source's records by an unclean election, and lets the group read the new ones. */
    private void replaceRecords(int count) {
        source.host(1).kill();
        origin.start(2);
        origin.await("the empty log leads", () -> origin.state().leader() == 2);
        origin.start(1);
        origin.fill(count);
        commit(count);
        source.run(TWO_ROUNDS_MS);
    }

    @Test
    void aSourceWithAShorterLogMovesNoGroup() {
        replaceRecords(2);

        assertThat(copiedOffset()).isEqualTo(1);
    }

    @Test
    void aSourceWithAShorterLogMovesNoGroupAfterThePromotion() {
        sites.promote(false).result();

        replaceRecords(2);

        assertThat(copiedOffset()).isEqualTo(1);
    }

    @Test
    @Guarantee("promotion-ends-copying")
    void aSourceThatReturnsWithOtherRecordsMovesNoGroupAfterAFailover() {
        sites.promote(false).result();

        replaceRecords(6);
        assertThat(copiedOffset()).isEqualTo(1);

        sites.mirror.host(1).kill();
        sites.mirror.host(1).start();
        source.run(TWO_ROUNDS_MS);
        commit(5);
        source.run(TWO_ROUNDS_MS);
        assertThat(copiedOffset()).isEqualTo(1);
    }

    /** Broker 1 of the mirror copies the offsets, and another one the records. */
    @Test
    void aSourceThatTheLeaderHasNotComparedMovesNoGroup() {
        PartitionId copy = sites.copies().stream()
                .filter(id -> id.topic().equals(KeyedWriter.TOPIC))
                .findFirst()
                .orElseThrow();
        if (sites.mirror.metadata().of(copy).leader() == 1) {
            sites.mirror.host(1).kill();
            origin.await(
                    "another broker leads",
                    () -> sites.mirror.metadata().of(copy).leader() > 1);
            sites.mirror.host(1).start();
        }
        int leader = sites.mirror.metadata().of(copy).leader();
        source.network().separate(List.of(SimulatedSites.addressAtSource(leader)), source.brokers());

        replaceRecords(6);

        assertThat(sites.mirror.metadata().of(copy).leader()).isEqualTo(leader);
        assertThat(copiedOffset()).isEqualTo(1);
    }

    @Test
    void aGroupThatIsDeletedAtTheSourceAndBeginsAgainIsSetBack() {
        var deletion = new DeleteGroupsRequest().groupsNames(List.of(GROUP));
        ask(group -> group.brokers().askOnce(group.coordinator(), deletion, DeleteGroupsResponse.class));
        source.run(TWO_ROUNDS_MS);

        commit(0);
        source.run(TWO_ROUNDS_MS);

        assertThat(copiedOffset()).isZero();
    }
}
