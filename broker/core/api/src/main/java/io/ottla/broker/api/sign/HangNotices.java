package io.ottla.broker.api.sign;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.peer.PeerCall;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * The notices of other brokers whose disks hang. Such a broker refuses clients, and its I/O loops may wait for the disk.
 * So it tells the others twice a second, and they pass its sign on. Any thread may use this.
 *
 * <p>A notice is a tagged field of DescribeCluster, which Kafka and earlier releases ignore:
 *
 * <pre>
 *   │ broker id: int32 │ detail: UTF-8, until the end │
 * </pre>
 *
 * <p>The receiver then probes its own disks. Its responses have an empty tagged field until the disks have responded.
 */
public final class HangNotices {
    private static final int TAG = PrivateTags.HANG_NOTICE;

    private static final int VALID_MS = 3_000;
    private static final int DETAIL_BYTES_MAX = 8_192;

    private final LongSupplier steadyMs;
    private final BooleanSupplier ownDisksRespond;
    private final Map<Integer, Notice> notices = new ConcurrentSkipListMap<>();

    private record Notice(Sign sign, long heardMs) {}

    public HangNotices(LongSupplier steadyMs, BooleanSupplier ownDisksRespond) {
        this.ownDisksRespond = ownDisksRespond;
        this.steadyMs = steadyMs;
    }

    /** The request by which a broker tells another. */
    public static PeerCall<DescribeClusterResponse> call(int brokerId, String detail) {
        byte[] text = detail.getBytes(UTF_8);
        byte[] data = ByteBuffer.allocate(Integer.BYTES + text.length)
                .putInt(brokerId)
                .put(text)
                .array();
        return new PeerCall<>(
                ApiKey.DESCRIBE_CLUSTER,
                ApiKey.DESCRIBE_CLUSTER.versions(),
                version -> new DescribeClusterRequest().unknownTaggedFields(List.of(new RawTaggedField(TAG, data))),
                DescribeClusterResponse::read,
                VALID_MS);
    }

    public static boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == TAG);
    }

    /** True if the sender of this response to a notice cannot tell yet that its own disks work. */
    public static boolean isInDoubt(DescribeClusterResponse response) {
        return response.unknownTaggedFields().stream().anyMatch(field -> field.tag() == PrivateTags.DISKS_IN_DOUBT);
    }

    /** Keeps the notice in a request, unless it has an impossible length or an unknown broker. Returns the response's fields. */
    public List<RawTaggedField> take(List<RawTaggedField> ofRequest, IntPredicate isRegistered) {
        for (RawTaggedField field : ofRequest) {
            int textBytes = field.data().length - Integer.BYTES;
            if (field.tag() == TAG && textBytes >= 0 && textBytes <= DETAIL_BYTES_MAX) {
                int id = ByteBuffer.wrap(field.data()).getInt();
                if (isRegistered.test(id)) {
                    String detail = new String(field.data(), Integer.BYTES, textBytes, UTF_8);
                    notices.put(id, new Notice(Sign.ofBroker(Sign.Type.DISK_HANGS, id, detail), steadyMs.getAsLong()));
                }
            }
        }
        return ownDisksRespond.getAsBoolean()
                ? List.of()
                : List.of(new RawTaggedField(PrivateTags.DISKS_IN_DOUBT, new byte[0]));
    }

    /** The signs of the brokers that still repeat their notices. */
    public List<Sign> signs() {
        long nowMs = steadyMs.getAsLong();
        return notices.values().stream()
                .filter(notice -> nowMs - notice.heardMs() < VALID_MS)
                .map(Notice::sign)
                .toList();
    }
}
