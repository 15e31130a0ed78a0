package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;

import io.ottla.testkit.Await;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The share group and the streams group of {@link TieredSample}. Each has a member that never leaves. The share group has
 * accepted the jobs 0 and 2, rejected job 3 with a dead letter, and released the jobs 1, 4 and 5.
 */
final class SampleGroups {
    static final String WORKERS = "workers";
    static final String JOBS = "jobs";

    private static final String APPLICATION = "counter";
    private static final String MEMBER = "stays";

    private SampleGroups() {}

    static void fill(SampleNodes nodes) throws Exception {
        TieredSample.create(nodes, new NewTopic(JOBS, 1, (short) 3), Map.of());
        TieredSample.create(
                nodes, new NewTopic("dlq.jobs", 1, (short) 3), Map.of("errors.deadletterqueue.group.enable", "true"));
        try (Admin admin = nodes.admin()) {
            TieredSample.set(
                    admin,
                    new ConfigResource(ConfigResource.Type.GROUP, WORKERS),
                    Map.of(
                            "share.auto.offset.reset", "earliest",
                            "errors.deadletterqueue.topic.name", "dlq.jobs",
                            "errors.deadletterqueue.copy.record.enable", "true"));
            TieredSample.send(nodes, JOBS, "job 0", "job 1", "job 2", "job 3", "job 4", "job 5");
            work(nodes, 6, offset -> switch ((int) offset) {
                case 0, 2 -> AcknowledgeType.ACCEPT;
                case 3 -> AcknowledgeType.REJECT;
                default -> AcknowledgeType.RELEASE;
            });
            Await.until(() -> lag(admin) == 3);
            Node coordinator = shareGroup(admin).coordinator();
            ask(coordinator, shareHeartbeat(0));
            var offsets = Map.of(new TopicPartition("events", 0), new OffsetAndMetadata(3, "by streams"));
            get(admin.alterConsumerGroupOffsets(APPLICATION, offsets).all());
            joinStreamsGroup(coordinator);
        }
    }

    /** Takes this many jobs, and returns each with its delivery count. */
    static List<String> work(SampleNodes nodes, int count, LongFunction<AcknowledgeType> byOffset) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                nodes.address(),
                "group.id",
                WORKERS,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                20);
        List<String> taken = new ArrayList<>();
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(JOBS));
            while (taken.size() < count) {
                for (var job : worker.poll(Duration.ofMillis(100))) {
                    taken.add(job.value() + " x" + job.deliveryCount().orElseThrow());
                    worker.acknowledge(job, byOffset.apply(job.offset()));
                }
                worker.commitSync();
            }
        }
        return taken;
    }

    static long lag(Admin admin) {
        var offsets = admin.listShareGroupOffsets(Map.of(WORKERS, new ListShareGroupOffsetsSpec()));
        var offset = get(offsets.partitionsToOffsetInfo(WORKERS)).get(new TopicPartition(JOBS, 0));
        return offset == null ? -1 : offset.lag().orElse(-1L);
    }

    private static ShareGroupHeartbeatRequest shareHeartbeat(int epoch) {
        return new ShareGroupHeartbeatRequest.Builder(new ShareGroupHeartbeatRequestData()
                        .setGroupId(WORKERS)
                        .setMemberId(MEMBER)
                        .setMemberEpoch(epoch)
                        .setSubscribedTopicNames(epoch == 0 ? List.of(JOBS) : null))
                .build();
    }

    /** Joins with a topology that has a store, and waits for the task. */
    private static void joinStreamsGroup(Node coordinator) throws IOException {
        var changelog = new StreamsGroupHeartbeatRequestData.TopicInfo().setName(APPLICATION + "-counts-changelog");
        var counting = new StreamsGroupHeartbeatRequestData.Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of("events"))
                .setStateChangelogTopics(List.of(changelog));
        var request = streamsHeartbeat(0)
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(counting)))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
        StreamsGroupHeartbeatResponseData answer = ask(coordinator, request);
        while (answer.activeTasks() == null || answer.activeTasks().isEmpty()) {
            if (answer.errorCode() != 0) {
                throw new AssertionError(answer.toString());
            }
            answer = ask(coordinator, streamsHeartbeat(answer.memberEpoch()));
        }
    }

    private static StreamsGroupHeartbeatRequestData streamsHeartbeat(int epoch) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(APPLICATION)
                .setMemberId(MEMBER)
                .setMemberEpoch(epoch);
    }

    /** Sends a heartbeat of each group's member, with the epoch that it was given, and returns the error codes. */
    static List<Short> heartbeats(Admin admin) throws IOException {
        ShareGroupDescription workers = shareGroup(admin);
        int workerEpoch = workers.members().iterator().next().memberEpoch();
        int threadEpoch = streamsGroup(admin).members().iterator().next().memberEpoch();
        var worker = (ShareGroupHeartbeatResponseData) ask(workers.coordinator(), shareHeartbeat(workerEpoch));
        return List.of(
                worker.errorCode(),
                ask(workers.coordinator(), streamsHeartbeat(threadEpoch)).errorCode());
    }

    private static StreamsGroupHeartbeatResponseData ask(Node node, StreamsGroupHeartbeatRequestData request)
            throws IOException {
        return (StreamsGroupHeartbeatResponseData) ask(node, new StreamsGroupHeartbeatRequest.Builder(request).build());
    }

    private static ApiMessage ask(Node node, AbstractRequest request) throws IOException {
        var header = new RequestHeader(request.apiKey(), request.version(), "sample", 1);
        ByteBuffer bytes = request.serializeWithHeader(header);
        try (Socket socket = new Socket(node.host(), node.port())) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.remaining());
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
            var in = new DataInputStream(socket.getInputStream());
            return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header)
                    .data();
        }
    }

    private static ShareGroupDescription shareGroup(Admin admin) {
        return get(admin.describeShareGroups(List.of(WORKERS)).all()).get(WORKERS);
    }

    private static StreamsGroupDescription streamsGroup(Admin admin) {
        return get(admin.describeStreamsGroups(List.of(APPLICATION)).all()).get(APPLICATION);
    }

    /** All that clients find of the two groups. */
    static List<String> read(Admin admin) {
        List<String> found = new ArrayList<>();
        ShareGroupDescription workers = shareGroup(admin);
        found.add("share " + workers.groupState() + " in epoch " + workers.groupEpoch());
        workers.members()
                .forEach(member -> found.add("share member %s in epoch %d has %s"
                        .formatted(
                                member.consumerId(),
                                member.memberEpoch(),
                                member.assignment().topicPartitions())));
        get(admin.listShareGroupOffsets(Map.of(WORKERS, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(WORKERS))
                .forEach((partition, offset) -> found.add("share %s from %d, lag %d"
                        .formatted(partition, offset.startOffset(), offset.lag().orElse(-1L))));
        var resource = new ConfigResource(ConfigResource.Type.GROUP, WORKERS);
        found.add("share configs " + SmallCluster.configs(admin, resource));

        StreamsGroupDescription application = streamsGroup(admin);
        found.add("streams " + application.groupState() + " in epoch " + application.groupEpoch());
        application
                .subtopologies()
                .forEach(part -> found.add("streams subtopology %s reads %s, logs to %s"
                        .formatted(
                                part.subtopologyId(),
                                part.sourceTopics(),
                                new TreeMap<>(part.stateChangelogTopics()).keySet())));
        application
                .members()
                .forEach(member -> found.add("streams member %s of %s in epoch %d has %s"
                        .formatted(
                                member.memberId(),
                                member.processId(),
                                member.memberEpoch(),
                                member.assignment().activeTasks())));
        var offsets = admin.listStreamsGroupOffsets(Map.of(APPLICATION, new ListStreamsGroupOffsetsSpec()));
        found.add("streams offsets " + get(offsets.partitionsToOffsetAndMetadata(APPLICATION)));
        return found;
    }
}
