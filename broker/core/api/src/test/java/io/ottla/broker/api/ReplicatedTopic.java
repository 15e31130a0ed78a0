package io.ottla.broker.api;

import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.data.replica.InSyncAnswer;
import io.ottla.broker.data.replica.InSyncChange;
import io.ottla.broker.data.replica.InSyncChanges;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UnfenceBrokerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A topic with one partition. The simulated broker leads it, and brokers 2 and 3 follow. Tests send the fetches of
 * brokers 2 and 3.
 */
public final class ReplicatedTopic {
    public static final String NAME = "replicated";
    public static final FollowerId TWO = new FollowerId(2, 20);
    public static final FollowerId THREE = new FollowerId(3, 30);
    /** The first version of Fetch in which a follower tells its high watermark. */
    public static final int FETCH = 18;

    private static final Uuid ID = new Uuid(77, 77);

    public final SimulatedBroker broker;
    public final Requests requests;
    /** The changes of in-sync replicas that the controller was asked for. */
    public final List<InSyncChange> changes = new ArrayList<>();

    private final String name;
    private Consumer<List<InSyncAnswer>> unanswered;

    /** @param inSync the in-sync replicas, the leader first */
    public ReplicatedTopic(SimulatedBroker broker, int minInSync, Integer... inSync) {
        this(broker, NAME, minInSync, inSync);
    }

    public ReplicatedTopic(SimulatedBroker broker, String name, int minInSync, Integer... inSync) {
        this.broker = broker;
        this.name = name;
        this.requests = new Requests(broker);
        register(TWO);
        register(THREE);
        broker.apply(new TopicRecord().name(name).topicId(ID));
        broker.apply(new ConfigRecord()
                .resourceType((byte) 2)
                .resourceName(name)
                .name("min.insync.replicas")
                .value(Integer.toString(minInSync)));
        broker.apply(new PartitionRecord()
                .topicId(ID)
                .partitionId(0)
                .replicas(List.of(1, 2, 3))
                .isr(List.of(inSync))
                .leader(SimulatedBroker.NODE_ID)
                .leaderEpoch(0)
                .partitionEpoch(0));
        publish();
        broker.service.partitions().changeInSyncThrough(this::ask);
        broker.settle();
    }

    private void register(FollowerId follower) {
        broker.apply(new RegisterBrokerRecord()
                .brokerId(follower.brokerId())
                .brokerEpoch(follower.brokerEpoch())
                .incarnationId(new Uuid(1, follower.brokerId()))
                .fenced(true));
        broker.apply(new UnfenceBrokerRecord().id(follower.brokerId()).epoch(follower.brokerEpoch()));
    }

    private void publish() {
        broker.publishWithoutSettling();
        broker.settle();
    }

    private void ask(List<InSyncChanges.Asked> asked, Consumer<List<InSyncAnswer>> answers) {
        asked.forEach(each -> changes.add(each.change()));
        unanswered = answers;
    }

    /** Lets the controller accept the last requested change. The partition then has these in-sync replicas. */
    public void applied(int partitionEpoch, int... inSync) {
        unanswered.accept(List.of(new InSyncAnswer.Applied(0, partitionEpoch, ReplicaList.of(inSync))));
        broker.settle();
    }

    /** Publishes metadata with these in-sync replicas. */
    public void decide(Integer... inSync) {
        broker.apply(new PartitionChangeRecord().topicId(ID).partitionId(0).isr(List.of(inSync)));
        publish();
    }

    /** Makes this broker the leader of the next epoch. */
    public void leadAgain() {
        elect(SimulatedBroker.NODE_ID);
    }

    public void elect(int leader) {
        broker.elect(ID, 0, leader);
    }

    public Partition partition() {
        return broker.partition(name, 0);
    }

    /** Sends a batch with acks=all. */
    public Answered<ProduceResponse> produce(String value) {
        return broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, name, 0, Records.batch(broker.nowMs(), value)));
    }

    /** A follower's fetch that does not wait. */
    public FetchRequest fetchRequest(FollowerId follower, long offset) {
        FetchRequest request = Requests.fetchRequest(
                        "", Requests.at(0, offset).currentLeaderEpoch(0).logStartOffset(0))
                .replicaState(new FetchRequest.ReplicaState()
                        .replicaId(follower.brokerId())
                        .replicaEpoch(follower.brokerEpoch()));
        request.topics().getFirst().topicId(ID);
        return request;
    }

    public FetchResponse.PartitionData fetch(FollowerId follower, long offset) {
        return fetch(follower, offset, 0);
    }

    public FetchResponse.PartitionData fetch(FollowerId follower, long offset, int leaderEpoch) {
        FetchRequest request = fetchRequest(follower, offset);
        request.topics().getFirst().partitions().getFirst().currentLeaderEpoch(leaderEpoch);
        return Requests.only(broker.call(requests.fetch, FETCH, request));
    }

    /** Sends a fetch that waits for up to half a second, from a follower that has heard of {@code highWatermark}. */
    public Answered<FetchResponse> sendFetch(FollowerId follower, long offset, long highWatermark) {
        FetchRequest request = fetchRequest(follower, offset).maxWaitMs(500);
        request.topics().getFirst().partitions().getFirst().highWatermark(highWatermark);
        return broker.send(requests.fetch, FETCH, request);
    }
}
