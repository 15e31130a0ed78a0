package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a leader tells the other voters when it stops. The leader may have to connect to them first. */
@Timeout(120)
final class HandOverTest {
    private static final int CONNECT_MS = 50;

    private static Voter voter(int id) {
        Uuid folder = id == Harness.NODE ? Harness.DIRECTORY : new Uuid(id, id);
        return new Voter(new ReplicaKey(id, folder), List.of(), (short) 0, (short) 1);
    }

    @Test
    void theOtherVotersAreToldThatTheLeaderStops() throws Exception {
        Harness harness = new Harness(1);
        harness.disk = new SimulatedDisk(1);
        MetadataFolder folder = new MetadataFolder(Harness.FOLDER);
        harness.disk.createFolders(folder.log());
        new ClusterFormat(harness.disk, folder)
                .write(new VoterSet(Stream.of(1, 2, 3).map(HandOverTest::voter).toList()), FeaturePolicy.CURRENT, 0);
        ControllerEnvironment virtual = harness.environment(harness.disk);
        ControllerEnvironment environment = new ControllerEnvironment(
                virtual.disk(), System::currentTimeMillis, new Random(1), Runnable::run, virtual.rules(), cause -> {
                    throw new AssertionError(cause);
                });
        try (Others others = new Others()) {
            Controller leader = ControllerStart.open(harness.settings(), environment, others);
            while (!leader.quorum().leaderId().equals(OptionalInt.of(Harness.NODE))) {
                Thread.sleep(10);
            }

            leader.close();

            assertThat(others.released).containsExactly(2, 3);
        }
    }

    /**
     * Two voters that elect the node. Each message reaches them after {@link #CONNECT_MS}, as over a new connection.
     */
    private static final class Others implements QuorumNetwork, AutoCloseable {
        /** The voters that were told of the leader's end. */
        private final Set<Integer> released = new ConcurrentSkipListSet<>();

        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private QuorumMember node;

        @Override
        public void connect(QuorumMember member) {
            node = member;
        }

        @Override
        public void send(Envelope message, List<Voter.Endpoint> endpoints) {
            var _ = timer.schedule(() -> answer(message), CONNECT_MS, TimeUnit.MILLISECONDS);
        }

        private void answer(Envelope request) {
            int epoch = request.message().epoch();
            RaftMessage.Answer answer = switch ((RaftMessage.Request) request.message()) {
                case RaftMessage.Vote vote -> new RaftMessage.VoteAnswer(epoch, OptionalInt.empty(), true);
                case RaftMessage.BeginEpoch begin ->
                    new RaftMessage.BeginEpochAnswer(epoch, OptionalInt.of(begin.leader()));
                case RaftMessage.EndEpoch end -> {
                    released.add(request.peer());
                    yield new RaftMessage.EndEpochAnswer(epoch, OptionalInt.of(end.leader()));
                }
                case RaftMessage.Fetch fetch -> throw new AssertionError("unexpected fetch from another leader");
                case RaftMessage.FetchSnapshot fetch ->
                    throw new AssertionError("unexpected fetch from another leader");
            };
            node.received(new Envelope(request.peer(), request.correlation(), answer));
        }

        @Override
        public void askKRaftVersions(Voter voter) {
            throw new AssertionError("unexpected question to a future voter");
        }

        @Override
        public void ask(VoterChange change, int leader, List<Voter.Endpoint> endpoints) {
            throw new AssertionError("unexpected request to another leader");
        }

        @Override
        public void close() {
            timer.shutdownNow();
        }
    }
}
