package io.ottla.broker.status.activity;

import io.ottla.broker.status.activity.Activity.Group;
import io.ottla.broker.status.activity.Activity.Usage;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Sizes;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A tagged field of DescribeCluster, by which a console asks a broker for its {@link Activity}. Kafka and earlier
 * releases ignore the field. In the response, it holds:
 *
 * <pre>
 *   has rates, has all groups    bool, bool
 *   partitions of the cluster    int32
 *   other topics                 usage
 *   int32 times a topic:         uuid, usage
 *   int32 times a group:         compact string, has members: bool
 *     int32 times a lag:         topic: compact string, records: int64
 *
 *   usage = led partitions: int32, size: int64, records a second: float32, bytes a second: float32
 * </pre>
 *
 * <p>A reader ignores further bytes.
 */
public final class ActivityField {
    private static final int TAG = PrivateTags.ACTIVITY;

    /** The tagged fields of a request. */
    public static final List<RawTaggedField> WANTED = List.of(new RawTaggedField(TAG, new byte[0]));

    private static final int USAGE_BYTES = Integer.BYTES + Long.BYTES + 2 * Float.BYTES;
    private static final int TOPIC_BYTES = 2 * Long.BYTES + USAGE_BYTES;
    private static final int FIXED_BYTES = 2 + 3 * Integer.BYTES + USAGE_BYTES;

    private ActivityField() {}

    public static List<RawTaggedField> of(Activity activity) {
        int groupBytes =
                activity.groups().stream().mapToInt(ActivityField::sizeOf).sum();
        byte[] bytes = new byte[FIXED_BYTES + TOPIC_BYTES * activity.topics().size() + groupBytes];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        out.writeBool(activity.hasRates());
        out.writeBool(activity.hasAllGroups());
        out.writeInt32(activity.clusterPartitions());
        write(out, activity.otherTopics());
        out.writeInt32(activity.topics().size());
        activity.topics().forEach((id, usage) -> {
            out.writeUuid(id);
            write(out, usage);
        });
        out.writeInt32(activity.groups().size());
        activity.groups().forEach(group -> write(out, group));
        return List.of(new RawTaggedField(TAG, bytes));
    }

    private static int sizeOf(Group group) {
        int lagBytes = group.lags().keySet().stream()
                .mapToInt(topic -> Sizes.string(true, topic) + Long.BYTES)
                .sum();
        return Sizes.string(true, group.name()) + 1 + Integer.BYTES + lagBytes;
    }

    private static void write(WireWriter out, Usage usage) {
        out.writeInt32(usage.ledPartitions());
        out.writeInt64(usage.sizeBytes());
        out.writeInt32(Float.floatToIntBits((float) usage.recordsPerS()));
        out.writeInt32(Float.floatToIntBits((float) usage.bytesPerS()));
    }

    private static void write(WireWriter out, Group group) {
        out.writeString(true, false, group.name(), "group");
        out.writeBool(group.hasMembers());
        out.writeInt32(group.lags().size());
        group.lags().forEach((topic, records) -> {
            out.writeString(true, false, topic, "topic");
            out.writeInt64(records);
        });
    }

    /** Returns empty if the broker has sent no report. */
    public static Optional<Activity> in(List<RawTaggedField> ofResponse) {
        return ofResponse.stream()
                .filter(field -> field.tag() == TAG)
                .findFirst()
                .map(field -> read(new WireReader(ByteBuffer.wrap(field.data()))));
    }

    private static Activity read(WireReader in) {
        boolean hasRates = in.readBool();
        boolean hasAllGroups = in.readBool();
        int clusterPartitions = in.readInt32();
        Usage otherTopics = readUsage(in);
        Map<Uuid, Usage> topics = new LinkedHashMap<>();
        for (int left = in.readInt32(); left > 0; left--) {
            topics.put(in.readUuid(), readUsage(in));
        }
        List<Group> groups = new ArrayList<>();
        for (int left = in.readInt32(); left > 0; left--) {
            groups.add(new Group(in.readString(true, false, "group"), in.readBool(), readLags(in)));
        }
        return new Activity(hasRates, clusterPartitions, topics, otherTopics, groups, hasAllGroups);
    }

    private static Usage readUsage(WireReader in) {
        return new Usage(
                in.readInt32(),
                in.readInt64(),
                Float.intBitsToFloat(in.readInt32()),
                Float.intBitsToFloat(in.readInt32()));
    }

    private static Map<String, Long> readLags(WireReader in) {
        Map<String, Long> lags = new LinkedHashMap<>();
        for (int left = in.readInt32(); left > 0; left--) {
            lags.put(in.readString(true, false, "topic"), in.readInt64());
        }
        return lags;
    }
}
