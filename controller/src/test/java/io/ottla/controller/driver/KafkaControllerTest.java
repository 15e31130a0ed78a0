package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.quorum.BeginQuorumEpochMessages;
import io.ottla.controller.quorum.CheckedRequest;
import io.ottla.controller.quorum.EndQuorumEpochMessages;
import io.ottla.controller.quorum.FetchMessages;
import io.ottla.controller.quorum.FetchSnapshotMessages;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.quorum.LeaderAndEpoch;
import io.ottla.controller.quorum.Reply;
import io.ottla.controller.quorum.VoteMessages;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.VoterSet;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.BeginQuorumEpochRequest;
import io.ottla.wire.message.BeginQuorumEpochResponse;
import io.ottla.wire.message.EndQuorumEpochRequest;
import io.ottla.wire.message.EndQuorumEpochResponse;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchSnapshotRequest;
import io.ottla.wire.message.FetchSnapshotResponse;
import io.ottla.wire.message.VoteRequest;
import io.ottla.wire.message.VoteResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Talks to Kafka's controller as another member of the quorum would. Most tests send requests with one fault. Ottla
 * must refuse each request with the same errors as Kafka. No request names a later epoch or another leader, because
 * that would end Kafka's process.
 */
@Timeout(300)
@Tag("full")
class KafkaControllerTest {
    private static final String CLUSTER = "mHe2kCF7SS-2sNbl2XVqRA";
    private static final Uuid OTHER_FOLDER = new Uuid(5, 5);
    private static final ReplicaKey SENDER = new ReplicaKey(2, new Uuid(1, 2));
    private static final int TIMEOUT_MS = 60_000;

    @TempDir
    private static Path folder;

    private static KafkaRaftServer server;
    private static int port;
    private static KnownQuorum quorum;

    @BeforeAll
    static void start() throws Exception {
        port = FreePorts.pick();
        Properties properties = ReferenceServer.properties(folder, FreePorts.pick(), port);
        ReferenceServer.format(folder, properties, CLUSTER);
        server = new KafkaRaftServer(new KafkaConfig(properties), Time.SYSTEM);
        server.startup();
        quorum = new KnownQuorum(
                CLUSTER,
                new ReplicaKey(1, new Uuid(1, 1)),
                VoterSet.EMPTY,
                "CONTROLLER",
                new LeaderAndEpoch(OptionalInt.of(1), leaderEpoch()));
    }

    @AfterAll
    static void stop() {
        server.shutdown();
        server.awaitShutdown();
    }

    /** The epoch of Kafka's controller. Its election ends before {@code startup} returns. */
    private static int leaderEpoch() throws IOException {
        KnownQuorum start = new KnownQuorum(
                CLUSTER, SENDER, VoterSet.EMPTY, "CONTROLLER", new LeaderAndEpoch(OptionalInt.empty(), 0));
        FetchRequest request = FetchMessages.request(
                start, new RaftMessage.Fetch(0, SENDER, new OffsetAndEpoch(0, 0), 0, FetchLimits.DEFAULTS));
        FetchResponse response = FetchResponse.read(send(ApiKey.FETCH, 18, request), 18);
        return response.responses().get(0).partitions().get(0).currentLeader().leaderEpoch();
    }

    private static WireReader send(ApiKey api, int version, ApiMessage body) throws IOException {
        RequestHeader header = new RequestHeader()
                .requestApiKey(api.id())
                .requestApiVersion((short) version)
                .correlationId(7);
        ByteBuffer frame = Encoder.frame(
                        header, HeaderVersions.request(api, version), body, version, ByteBuffer::allocate)
                .bytes();
        byte[] sent = new byte[frame.remaining()];
        frame.get(sent);
        try (Socket socket = new Socket(InetAddress.getByName("localhost"), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(sent);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] response = new byte[in.readInt()];
            in.readFully(response);
            WireReader reader = new WireReader(ByteBuffer.wrap(response));
            ResponseHeader.read(reader, HeaderVersions.response(api, version));
            return reader;
        }
    }

    private static <R extends ApiMessage> R refusal(CheckedRequest<?, R> checked) {
        assertThat(checked).isInstanceOf(CheckedRequest.Refused.class);
        return ((CheckedRequest.Refused<?, R>) checked).response();
    }

    private static List<ErrorCode> errors(short ofAll, List<Short> ofPartitions) {
        return Stream.concat(Stream.of(ofAll), ofPartitions.stream())
                .map(ErrorCode::forCode)
                .toList();
    }

    // --- Vote --------------------------------------------------------------------------------------------------------

    private static void checkVote(Consumer<VoteRequest> fault) throws IOException {
        RaftMessage.Vote vote = new RaftMessage.Vote(quorum.leader().epoch(), SENDER, new OffsetAndEpoch(0, 0), true);
        VoteRequest request = VoteMessages.request(quorum, 1, vote, 2);
        fault.accept(request);
        VoteResponse expected = VoteResponse.read(send(ApiKey.VOTE, 2, request), 2);
        assertThat(errors(refusal(VoteMessages.check(quorum, request, 2)))).isEqualTo(errors(expected));
    }

    private static List<ErrorCode> errors(VoteResponse response) {
        return errors(
                response.errorCode(),
                response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(VoteResponse.PartitionData::errorCode)
                        .toList());
    }

    private static void checkVotePartition(Consumer<VoteRequest.PartitionData> fault) throws IOException {
        checkVote(request -> fault.accept(request.topics().get(0).partitions().get(0)));
    }

    @Test
    void votesWithAFaultAreRefused() throws IOException {
        checkVote(request -> request.clusterId("2kNbl2XVqRAmHe2kCF7SS-"));
        checkVote(request -> request.topics(List.of()));
        checkVote(request -> request.topics().get(0).topicName("other"));
        checkVote(request -> request.voterId(3));
        checkVotePartition(partition -> partition.partitionIndex(1));
        checkVotePartition(partition -> partition.voterDirectoryId(OTHER_FOLDER));
        checkVotePartition(partition -> partition.replicaId(-1));
        checkVotePartition(partition -> partition.replicaEpoch(0));
        checkVotePartition(partition -> partition.lastOffset(-1));
        checkVotePartition(partition -> partition.lastOffsetEpoch(-1));
        checkVotePartition(partition -> partition.lastOffsetEpoch(partition.replicaEpoch() + 1));
        checkVotePartition(partition -> partition.preVote(false).lastOffsetEpoch(partition.replicaEpoch()));
    }

    // --- BeginQuorumEpoch --------------------------------------------------------------------------------------------

    private static void checkBegin(Consumer<BeginQuorumEpochRequest> fault) throws IOException {
        BeginQuorumEpochRequest request = BeginQuorumEpochMessages.request(
                quorum, 1, new RaftMessage.BeginEpoch(quorum.leader().epoch(), 1));
        fault.accept(request);
        BeginQuorumEpochResponse expected =
                BeginQuorumEpochResponse.read(send(ApiKey.BEGIN_QUORUM_EPOCH, 1, request), 1);
        assertThat(errors(refusal(BeginQuorumEpochMessages.check(quorum, request, 1))))
                .isEqualTo(errors(expected));
    }

    private static List<ErrorCode> errors(BeginQuorumEpochResponse response) {
        return errors(
                response.errorCode(),
                response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(BeginQuorumEpochResponse.PartitionData::errorCode)
                        .toList());
    }

    @Test
    void beginQuorumEpochRequestsWithAFaultAreRefused() throws IOException {
        checkBegin(request -> request.clusterId("2kNbl2XVqRAmHe2kCF7SS-"));
        checkBegin(request -> request.topics(List.of()));
        checkBegin(request -> request.topics().get(0).topicName("other"));
        checkBegin(request -> request.voterId(3));
        checkBegin(request -> request.topics().get(0).partitions().get(0).voterDirectoryId(OTHER_FOLDER));
        checkBegin(request -> request.topics().get(0).partitions().get(0).leaderEpoch(0));
        checkBegin(request -> request.topics().get(0).partitions().get(0).leaderId(-1));
    }

    // --- EndQuorumEpoch ----------------------------------------------------------------------------------------------

    private static void checkEnd(Consumer<EndQuorumEpochRequest> fault) throws IOException {
        EndQuorumEpochRequest request = EndQuorumEpochMessages.request(
                quorum, new RaftMessage.EndEpoch(quorum.leader().epoch(), 1, List.of(1)));
        fault.accept(request);
        EndQuorumEpochResponse expected = EndQuorumEpochResponse.read(send(ApiKey.END_QUORUM_EPOCH, 1, request), 1);
        assertThat(errors(refusal(EndQuorumEpochMessages.check(quorum, request, 1))))
                .isEqualTo(errors(expected));
    }

    private static List<ErrorCode> errors(EndQuorumEpochResponse response) {
        return errors(
                response.errorCode(),
                response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(EndQuorumEpochResponse.PartitionData::errorCode)
                        .toList());
    }

    @Test
    void endQuorumEpochRequestsWithAFaultAreRefused() throws IOException {
        checkEnd(request -> request.clusterId("2kNbl2XVqRAmHe2kCF7SS-"));
        checkEnd(request -> request.topics(List.of()));
        checkEnd(request -> request.topics().get(0).partitions().get(0).partitionIndex(1));
        checkEnd(request -> request.topics().get(0).partitions().get(0).leaderEpoch(0));
        checkEnd(request -> request.topics().get(0).partitions().get(0).leaderId(-1));
    }

    // --- Fetch -------------------------------------------------------------------------------------------------------

    private static void checkFetch(Consumer<FetchRequest> fault) throws IOException {
        FetchRequest request = FetchMessages.request(
                quorum,
                new RaftMessage.Fetch(
                        quorum.leader().epoch(), SENDER, new OffsetAndEpoch(0, 0), 0, FetchLimits.DEFAULTS));
        fault.accept(request);
        FetchResponse expected = FetchResponse.read(send(ApiKey.FETCH, 18, request), 18);
        assertThat(errors(refusal(FetchMessages.check(quorum, request, 18)))).isEqualTo(errors(expected));
    }

    private static List<ErrorCode> errors(FetchResponse response) {
        return errors(
                response.errorCode(),
                response.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(FetchResponse.PartitionData::errorCode)
                        .toList());
    }

    private static void checkFetchPartition(Consumer<FetchRequest.FetchPartition> fault) throws IOException {
        checkFetch(request -> fault.accept(request.topics().get(0).partitions().get(0)));
    }

    @Test
    void fetchesWithAFaultAreRefused() throws IOException {
        checkFetch(request -> request.clusterId("2kNbl2XVqRAmHe2kCF7SS-"));
        checkFetch(request -> request.maxWaitMs(-1));
        checkFetchPartition(partition -> partition.partition(1));
        checkFetchPartition(partition -> partition.fetchOffset(-1));
        checkFetchPartition(partition -> partition.lastFetchedEpoch(-1));
        checkFetchPartition(partition -> partition.lastFetchedEpoch(partition.currentLeaderEpoch() + 1));
    }

    private static RaftMessage.Answer fetch(OffsetAndEpoch logEnd) throws IOException {
        RaftMessage.Fetch fetch =
                new RaftMessage.Fetch(quorum.leader().epoch(), SENDER, logEnd, 0, FetchLimits.DEFAULTS);
        Reply reply = FetchMessages.read(
                fetch, FetchResponse.read(send(ApiKey.FETCH, 18, FetchMessages.request(quorum, fetch)), 18));
        assertThat(reply).isInstanceOf(Reply.Answered.class);
        return ((Reply.Answered) reply).answer();
    }

    /** A new follower gets the latest snapshot, piece by piece, and then the records after the snapshot. */
    @Test
    void aSnapshotAndTheRecordsBehindItCanBeFetched() throws IOException {
        RaftMessage.Answer first = fetch(new OffsetAndEpoch(0, 0));
        while (!(first instanceof RaftMessage.SnapshotFirst)) {
            // Kafka writes its first snapshot soon after the start.
            first = fetch(new OffsetAndEpoch(0, 0));
        }
        OffsetAndEpoch snapshot = ((RaftMessage.SnapshotFirst) first).snapshot();
        String file = String.format("%020d-%010d.checkpoint", snapshot.offset(), snapshot.epoch());
        byte[] expected =
                Files.readAllBytes(folder.resolve("__cluster_metadata-0").resolve(file));
        ByteBuffer fetched = ByteBuffer.allocate(expected.length);
        while (fetched.hasRemaining()) {
            RaftMessage.FetchSnapshot fetch = new RaftMessage.FetchSnapshot(
                    quorum.leader().epoch(), SENDER, snapshot, fetched.position(), 8 << 20);
            FetchSnapshotRequest request =
                    FetchSnapshotMessages.request(quorum, fetch).maxBytes(300);
            Reply reply = FetchSnapshotMessages.read(
                    fetch, FetchSnapshotResponse.read(send(ApiKey.FETCH_SNAPSHOT, 1, request), 1));
            assertThat(reply).isInstanceOf(Reply.Answered.class);
            RaftMessage.SnapshotPiece piece = (RaftMessage.SnapshotPiece) ((Reply.Answered) reply).answer();
            assertThat(piece.size()).isEqualTo(expected.length);
            fetched.put(piece.bytes());
        }
        assertThat(fetched.array()).isEqualTo(expected);
        assertThat(fetch(snapshot))
                .isInstanceOfSatisfying(
                        RaftMessage.Records.class,
                        records -> assertThat(records.highWatermark()).isGreaterThanOrEqualTo(snapshot.offset()));
    }

    // --- FetchSnapshot -----------------------------------------------------------------------------------------------

    private static void checkSnapshot(Consumer<FetchSnapshotRequest> fault) throws IOException {
        FetchSnapshotRequest request = FetchSnapshotMessages.request(
                quorum,
                new RaftMessage.FetchSnapshot(quorum.leader().epoch(), SENDER, new OffsetAndEpoch(9, 1), 0, 8 << 20));
        fault.accept(request);
        FetchSnapshotResponse expected = FetchSnapshotResponse.read(send(ApiKey.FETCH_SNAPSHOT, 1, request), 1);
        assertThat(errors(refusal(FetchSnapshotMessages.check(quorum, request))))
                .isEqualTo(errors(expected));
    }

    private static List<ErrorCode> errors(FetchSnapshotResponse response) {
        return errors(
                response.errorCode(),
                response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(FetchSnapshotResponse.PartitionSnapshot::errorCode)
                        .toList());
    }

    @Test
    void fetchSnapshotRequestsWithAFaultAreRefused() throws IOException {
        checkSnapshot(request -> request.clusterId("2kNbl2XVqRAmHe2kCF7SS-"));
        checkSnapshot(request -> request.topics().get(0).partitions(List.of()));
        checkSnapshot(request -> request.topics(List.of()));
    }

    /** Kafka fails to encode its answer about a missing snapshot, and sends a server error instead. */
    @Test
    void anErrorForAMissingSnapshotEndsItsTransfer() throws IOException {
        RaftMessage.FetchSnapshot fetch =
                new RaftMessage.FetchSnapshot(quorum.leader().epoch(), SENDER, new OffsetAndEpoch(9, 1), 0, 8 << 20);
        FetchSnapshotResponse response = FetchSnapshotResponse.read(
                send(ApiKey.FETCH_SNAPSHOT, 1, FetchSnapshotMessages.request(quorum, fetch)), 1);
        assertThat(errors(response)).containsExactly(ErrorCode.UNKNOWN_SERVER_ERROR);
        assertThat(FetchSnapshotMessages.read(fetch, response))
                .isEqualTo(new Reply.Answered(new RaftMessage.SnapshotGone(fetch.epoch(), OptionalInt.empty())));
    }
}
