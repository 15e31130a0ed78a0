package io.ottla.compat.zones;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.Target;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Consumers with the habits of clients that the matrix lacks. They read from a partition whose leader never changes.
 *
 * @param followerPort the port that the follower advertises
 * @param software the name that they give in ApiVersions, with {@code version}
 */
record StandIns(Target leader, int followerPort, String topic, String software, String version) {
    private static final short FETCH_VERSION = 12;
    private static final int PARALLEL_FETCHES = 4;
    private static final int BACKOFF_MS = 250;

    /**
     * As franz-go up to 1.22.3: it follows a redirect, and after a failed fetch it asks the same broker again. Only a
     * new leader epoch, or half an hour, would bring it back to the leader.
     */
    void readLikeFranzGo(LongConsumer got) throws InterruptedException {
        int port = leader.settings().port();
        long offset = 0;
        while (true) {
            try (RawConnection connection = open(port)) {
                int preferred = -1;
                while (preferred < 0 && !Thread.currentThread().isInterrupted()) {
                    send(connection, offset);
                    PartitionData read = receive(connection);
                    for (long each : offsetsIn(read)) {
                        got.accept(each);
                        offset = each + 1;
                    }
                    preferred = read.preferredReadReplica();
                }
                port = preferred == leader.settings().nodeId()
                        ? leader.settings().port()
                        : followerPort;
            } catch (IOException _) {
                // The next attempt goes to the same port.
            }
            Thread.sleep(BACKOFF_MS);
        }
    }

    /**
     * As Grafana Mimir: up to four fetches for different offsets share one connection to the leader. They have leader
     * epochs but no session, and they ignore redirects.
     */
    void readLikeMimir(LongConsumer got) throws IOException {
        TreeSet<Long> early = new TreeSet<>();
        long next = 0;
        long highWatermark = 0;
        try (RawConnection connection = open(leader.settings().port())) {
            while (!Thread.interrupted()) {
                long[] starts = LongStream.rangeClosed(next, highWatermark)
                        .limit(PARALLEL_FETCHES)
                        .toArray();
                // The fetches have threads of their own, so the oldest offset need not come first.
                for (int index = starts.length - 1; index >= 0; index--) {
                    send(connection, starts[index]);
                }
                for (int answered = 0; answered < starts.length; answered++) {
                    PartitionData read = receive(connection);
                    highWatermark = Math.max(highWatermark, read.highWatermark());
                    early.addAll(offsetsIn(read));
                }
                while (early.contains(next)) {
                    got.accept(next++);
                }
                early.headSet(next).clear();
            }
        }
    }

    private RawConnection open(int port) throws IOException {
        RawConnection connection = new RawConnection(leader, port);
        var greeting =
                new ApiVersionsRequestData().setClientSoftwareName(software).setClientSoftwareVersion(version);
        connection.sendFrame(Requests.frame(ApiKeys.API_VERSIONS, 3, greeting));
        connection.receiveFrame();
        return connection;
    }

    private void send(RawConnection connection, long offset) throws IOException {
        var partition = new FetchRequestData.FetchPartition()
                .setCurrentLeaderEpoch(0)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
        var wanted = new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(partition));
        var request = new FetchRequestData().setMaxWaitMs(500).setMinBytes(1).setTopics(List.of(wanted));
        connection.sendFrame(Requests.frame(ApiKeys.FETCH, FETCH_VERSION, request));
    }

    private static PartitionData receive(RawConnection connection) throws IOException {
        ByteBuffer frame = connection.receiveFrame().orElseThrow(EOFException::new);
        return new FetchResponseData(Requests.body(frame, ApiKeys.FETCH, FETCH_VERSION), FETCH_VERSION)
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static List<Long> offsetsIn(PartitionData read) {
        List<Long> offsets = new ArrayList<>();
        if (read.records() instanceof MemoryRecords records) {
            records.records().forEach(record -> offsets.add(record.offset()));
        }
        return offsets;
    }
}
