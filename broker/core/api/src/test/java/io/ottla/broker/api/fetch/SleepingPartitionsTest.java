package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.TrafficProbe;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.storage.producer.Verification;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.record.metadata.AccessControlEntryRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A fetch in a session reads only the partitions that have changed, on whichever shard they are. */
class SleepingPartitionsTest {
    private static final int PARTITIONS = 30;

    private final SimulatedBroker broker = SimulatedBroker.start(3);
    private final Requests requests = new Requests(broker);
    private final SessionClient client = new SessionClient(requests, SessionClient.CONSUMER);
    private Uuid topicId;
    /** The number of partitions in the last reads of all fetches. */
    private int reads;

    @BeforeEach
    void fallAsleep() {
        topicId = broker.createTopic("topic", PARTITIONS);
        for (int index = 0; index < PARTITIONS; index++) {
            client.seek(broker.partition("topic", index), 0);
        }
        fetchUntilTimeIsUp();
        fetchUntilTimeIsUp();
        broker.service.partitions().reportTo(new TrafficProbe() {
            @Override
            public void fetched(String topic, ErrorCode error, int bytes, boolean byFollower) {
                reads++;
            }
        });
    }

    private void beginToWait() {
        client.send();
        broker.settle();
    }

    private List<PartitionData> fetchUntilTimeIsUp() {
        beginToWait();
        broker.advance(SessionClient.WAIT_MS);
        return client.receive();
    }

    @Test
    void anIdleFetchReadsNoPartition() {
        assertThat(fetchUntilTimeIsUp()).isEmpty();
        assertThat(reads).isZero();
    }

    @Test
    void aRecordCostsOnePartition() {
        for (int index = 0; index < PARTITIONS; index++) {
            beginToWait();
            requests.appendAll("topic", index, "a");
            assertThat(client.receive())
                    .extracting(PartitionData::partitionIndex)
                    .containsExactly(index);
        }
        assertThat(reads).isEqualTo(PARTITIONS);
    }

    /** Otherwise each further partition would make the fetch read all earlier ones again. */
    @Test
    void aFetchThatIsWokenOftenWatchesAllPartitionsInstead() {
        client.minBytes = 1 << 20;
        beginToWait();
        for (int index = 0; index < PARTITIONS / 2; index++) {
            requests.appendAll("topic", index, "a");
        }

        broker.advance(SessionClient.WAIT_MS);

        assertThat(client.receive()).hasSize(PARTITIONS / 2);
        assertThat(reads).isEqualTo(PARTITIONS);
    }

    /** Otherwise a fetch that follows the acknowledgement could skip the partition, on the thread of another shard. */
    @Test
    void theSessionHearsOfARecordBeforeItsProducer() {
        Partition partition = broker.partition("topic", 0);
        var wiring = broker.service.partitions().wiringOf(partition.name());
        int alarmsBefore = wiring.waits().alarms().size();
        List<Integer> alarmsAtAcknowledgement = new ArrayList<>();

        wiring.shard()
                .send(turn -> wiring.appends()
                        .append(
                                partition,
                                Records.batch(broker.nowMs(), "a").buffer(),
                                Verification.NO_TICKET,
                                (short) -1,
                                turn,
                                reply -> alarmsAtAcknowledgement.add(
                                        wiring.waits().alarms().size())));
        broker.settle();

        assertThat(alarmsAtAcknowledgement).containsExactly(alarmsBefore - 1);
    }

    @Test
    void aNewLeaderEndsTheWaitAndIsNamed() {
        beginToWait();

        broker.elect(topicId, 7, 2);

        assertThat(client.receive()).singleElement().satisfies(data -> {
            assertThat(ErrorCode.forCode(data.errorCode())).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
            assertThat(data.currentLeader().leaderId()).isEqualTo(2);
        });
    }

    @Test
    void aDeletedTopicEndsTheWait() {
        beginToWait();

        broker.deleteTopic(topicId);

        assertThat(client.receive())
                .isNotEmpty()
                .allMatch(data -> data.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    @Test
    void aWaitingFetchGetsRecordsAfterItsSessionHasEnded() {
        beginToWait();
        client.close();

        requests.appendAll("topic", 7, "a");

        assertThat(client.receive()).extracting(PartitionData::partitionIndex).containsExactly(7);
    }

    @Test
    void aChangeOfTheAclsLetsTheNextFetchCheckAllRights() {
        GivenRights rights = new GivenRights();
        rights.deny("topic");
        broker.access = rights;
        broker.apply(new AccessControlEntryRecord()
                .id(new Uuid(1, 1))
                .resourceType((byte) 2)
                .resourceName("topic")
                .patternType((byte) 3)
                .principal("User:ANONYMOUS")
                .host("*")
                .operation((byte) 3)
                .permissionType((byte) 2));
        broker.publishWithoutSettling();

        beginToWait();

        assertThat(client.receive())
                .hasSize(PARTITIONS)
                .allMatch(data -> data.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
    }
}
