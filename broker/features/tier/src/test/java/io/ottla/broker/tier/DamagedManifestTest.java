package io.ottla.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.remote.RemoteSegment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A changed manifest is never believed. */
class DamagedManifestTest {
    private final LeaderWithBucket leader = new LeaderWithBucket();
    private RemoteSegment segment;
    private String key;
    private byte[] manifest;

    @BeforeEach
    void upload() throws IOException {
        leader.set("message.timestamp.type", "LogAppendTime");
        leader.produce(2);
        segment = leader.listing().catalog().segments().getFirst();
        key = leader.bucket.keys().manifest(segment);
        manifest = leader.bucket.store().find(key).orElseThrow();
    }

    private void flip(int position) throws IOException {
        byte[] changed = manifest.clone();
        changed[position] ^= 1;
        leader.bucket.store().put(key, ObjectBody.of(changed));
    }

    @Test
    void eachChangedDigitIsNoticed() throws IOException {
        for (int position = 0; position < manifest.length; position++) {
            if (Character.isDigit(manifest[position])) {
                flip(position);
                assertThat(leader.listing().faults())
                        .as("position %d", position)
                        .hasSize(1);
            }
        }
    }

    @Test
    void aHugeManifestIsNamedAndUploadsGoOn() throws IOException {
        leader.freeDisk();
        leader.bucket.store().put(key, ObjectBody.of(new byte[LeaderWithBucket.ROOM_BYTES]));
        leader.electAgain();
        leader.produce(1);

        assertThat(leader.figures().trouble().orElseThrow()).contains(key, "too large", "OTTLA_HEAP");
        assertThat(leader.uploaded()).containsExactly(1L);
    }

    @Test
    void aHugeManifestOfNoNeededSegmentIsLoggedOnce() throws IOException {
        String stray = key.replace(segment.id().toString(), "A".repeat(22));
        leader.bucket.store().put(stray, ObjectBody.of(new byte[LeaderWithBucket.ROOM_BYTES]));
        try (var log = new LogLines(Tiering.class.getName())) {
            leader.electAgain();
            leader.pass(120_000);

            assertThat(log.warnings()).singleElement().asString().contains(stray, "too large");
        }
    }

    @Test
    void anEarlierTimestampDeletesNothing() throws IOException {
        leader.set("retention.ms", 60_000);
        leader.freeDisk();
        String earlier = new String(manifest, StandardCharsets.UTF_8)
                .replace(":" + segment.maxTimestampMs(), ":" + (segment.maxTimestampMs() - 120_000));
        leader.bucket.store().put(key, ObjectBody.of(earlier.getBytes(StandardCharsets.UTF_8)));
        leader.electAgain();
        assertThat(leader.log().logStartOffset()).isZero();
        assertThat(leader.keys()).contains(leader.bucket.keys().log(segment));
        assertThat(leader.figures().trouble().orElseThrow()).contains(key, "checksum");
    }
}
