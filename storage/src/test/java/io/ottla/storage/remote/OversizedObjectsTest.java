package io.ottla.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.object.TooLargeException;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An object or a listing that would not fit into the heap is named and left out. All else stays readable. */
class OversizedObjectsTest {
    private static final int ROOM_BYTES = 24_000;
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final RemotePartition ORDERS = new RemotePartition("orders", TOPIC_ID, 0);
    private static final SavedOffset OFFSET = new SavedOffset(new SavedOffset.Group("g", false), ORDERS, 5, 0, "");

    private final ObjectStore store = new FolderStore(new SimulatedDisk(1), Path.of("/bucket"), new Random(1));
    private final RemoteKeys keys = new RemoteKeys("");
    private final Bucket bucket = new Bucket(store, keys, new ReadRoom(ROOM_BYTES));
    private final SavedState saved = new SavedState(bucket);

    @AfterEach
    void allRoomIsGivenBack() throws IOException {
        try (ReadRoom.Claim one = bucket.room().forObject("one");
                ReadRoom.Claim other = bucket.room().forObject("other")) {
            one.take(ROOM_BYTES);
            other.take(ROOM_BYTES / 3);
        }
    }

    private RemoteSegment upload(int offset, int epochs, Map<IndexKind, Integer> indexBytes) throws IOException {
        Map<IndexKind, ByteBuffer> files = new EnumMap<>(IndexKind.class);
        for (IndexKind kind : IndexKind.values()) {
            files.put(kind, ByteBuffer.allocate(indexBytes.getOrDefault(kind, 8)));
        }
        List<EpochEntry> entries = IntStream.range(0, epochs)
                .mapToObj(epoch -> new EpochEntry(epoch, offset))
                .toList();
        var segment = new RemoteSegment(
                ORDERS,
                new Uuid(3, offset),
                offset,
                offset + 1,
                1,
                0,
                entries,
                JoinedIndexes.placesOf(files),
                1,
                0,
                -1);
        try (var writer = new SegmentWriter(bucket, ORDERS, offset, segment.id())) {
            writer.putLog(ObjectBody.of(new byte[1]));
            writer.putIndexes(segment, files);
            writer.complete(segment);
        }
        return segment;
    }

    private RemoteListing listing() throws IOException {
        return bucket.list(ORDERS, RemoteCatalog.EMPTY);
    }

    private void putPacked(String key, int count, String line) throws IOException {
        var lines = new PackedLines<String>(Function.identity(), Function.identity(), String::length);
        store.put(key, lines.pack(Collections.nCopies(count, line)));
    }

    private void putMany(IntFunction<String> key) throws IOException {
        for (int i = 0; i < 300; i++) {
            store.put(key.apply(i), ObjectBody.of(new byte[0]));
        }
    }

    private static void assertRefused(ThrowingCallable read, String name) {
        assertThatThrownBy(read).isInstanceOf(TooLargeException.class).hasMessageContaining(name);
    }

    @Test
    void aLongManifestAndOneWithManyValuesAreLeftOut() throws IOException {
        RemoteSegment good = upload(0, 1, Map.of());
        RemoteSegment padded = upload(1, 1, Map.of());
        RemoteSegment dense = upload(2, 150, Map.of());
        store.put(keys.manifest(padded), ObjectBody.of(" ".repeat(ROOM_BYTES).getBytes(UTF_8)));

        assertThat(listing().catalog().segments()).containsExactly(good);
        assertThat(listing().faults())
                .satisfiesExactly(
                        line -> assertThat(line).contains(keys.manifest(padded), "OTTLA_HEAP"),
                        line -> assertThat(line).contains(keys.manifest(dense), "OTTLA_HEAP"));
        assertThat(new Bucket(store, keys)
                        .list(ORDERS, RemoteCatalog.EMPTY)
                        .catalog()
                        .segments())
                .as("with a larger heap")
                .containsExactly(good, dense);
    }

    @Test
    void theManifestsReplaceASummaryThatIsTooLargeOrHoldsOtherLines() throws IOException {
        RemoteSegment segment = upload(0, 1, Map.of());
        String outdated = Manifest.format(segment).replace("\"brokerId\":1", "\"brokerId\":2");
        String key = keys.summary(ORDERS, new Summary(0, 0));

        putPacked(key, 1_000, outdated);
        assertThat(listing().catalog().segments()).containsExactly(segment);
        putPacked(key, 1, "[]");
        assertThat(listing().catalog().segments()).containsExactly(segment);
    }

    @Test
    void aSummaryNeedsRoomForOneLineAtATime() throws IOException {
        RemoteSegment segment = upload(0, 1, Map.of());
        putPacked(keys.summary(ORDERS, new Summary(0, 0)), 20, Manifest.format(segment));
        store.put(keys.manifest(segment), ObjectBody.of(new byte[1]));

        assertThat(listing().catalog().segments()).containsExactly(segment);
    }

    @ParameterizedTest
    @EnumSource
    void anIndexIsRefusedAndOneThatOnlyShortensASearchIsLeftOut(IndexKind kind) throws IOException {
        RemoteSegment segment = upload(0, 1, Map.of(kind, ROOM_BYTES + 1));

        assertRefused(() -> bucket.index(segment, kind), keys.indexes(segment));
        assertThat(bucket.indexOrNone(segment, kind).remaining()).isZero();
    }

    @Test
    void theOwnerTheTopicsAndTheNotesAreNamed() throws IOException {
        String dropped = keys.notesOf(ORDERS) + TOPIC_ID + ".dropped";
        store.put("ottla/owner", ObjectBody.of(new byte[ObjectStore.SMALL_BYTES_MAX + 1]));
        putPacked("ottla/topics", 1, " ".repeat(ROOM_BYTES));
        putPacked(dropped, 1_000, TOPIC_ID.toString());
        putPacked(keys.notesOf(ORDERS) + TOPIC_ID + ".exported", 1_000, TOPIC_ID.toString());

        assertRefused(bucket::owner, "ottla/owner");
        assertRefused(saved::topics, "ottla/topics");
        assertRefused(this::listing, dropped);
        assertRefused(new ExportNote(bucket, ORDERS, TOPIC_ID)::read, ".exported");
    }

    @Test
    void theOtherOffsetsAreReadAndTheNextSaveMendsTheObject() throws IOException {
        String key = "ottla/offsets/" + TOPIC_ID + "/0";
        putPacked(key, 1_000, OFFSET.toJson().toString().replace("\"g\"", "\"h\""));
        saved.saveOffsets(new RemotePartition("offsets", TOPIC_ID, 1), List.of(OFFSET));
        List<String> leftOut = new ArrayList<>();

        assertThat(saved.offsets(leftOut::add)).containsExactly(OFFSET);
        saved.saveOffsets(ORDERS, List.of());
        assertThat(saved.offsets(leftOut::add)).containsExactly(OFFSET);
        assertThat(leftOut).singleElement().asString().contains(key, "OTTLA_HEAP");
    }

    @Test
    void aLongListingIsNamedAndItsObjectsCanStillBeDeleted() throws IOException {
        putMany(i -> keys.stem(ORDERS, i, TOPIC_ID) + ".log");
        assertRefused(this::listing, keys.segmentsOf(ORDERS));
        bucket.deleteAll(keys.segmentsOf(ORDERS));
        assertThat(listing().orphans()).isEmpty();

        putMany(i -> keys.summary(ORDERS, new Summary(i, 0)));
        assertRefused(this::listing, keys.notesOf(ORDERS));
        assertThat(bucket.newestSummary(ORDERS)).contains(new Summary(299, 0));
    }

    @Test
    void longListingsOfTopicsAreNamed() throws IOException {
        // These ids differ in more than case.
        putMany(i -> "t-" + new Uuid(i, i) + "/0/x");
        putMany(i -> keys.tombstone(new Uuid(i, i)));

        assertRefused(bucket::topics, "the listing of *");
        assertRefused(bucket::tombstones, "ottla/deleted/");
    }

    @Test
    void objectsOfOtherProgramsTakeNoRoom() throws IOException {
        RemoteSegment segment = upload(0, 1, Map.of());
        putMany(i -> keys.segmentsOf(ORDERS) + i);
        putMany(i -> i + "/x");

        assertThat(listing().catalog().segments()).containsExactly(segment);
        assertThat(bucket.topics()).containsOnlyKeys(TOPIC_ID);
    }

    @Test
    void largeReadsTakeTurnsAndASmallOneGoesOn() throws IOException {
        RemoteSegment segment = upload(0, 1, Map.of(IndexKind.OFFSET, ROOM_BYTES / 2));
        try (ReadRoom.Claim one = bucket.room().forObject("one");
                ReadRoom.Claim other = bucket.room().forObject("other")) {
            one.take(ROOM_BYTES);
            other.take(ROOM_BYTES / 3);

            assertThatIOException()
                    .isThrownBy(() -> bucket.index(segment, IndexKind.OFFSET))
                    .withMessageContainingAll("other reads", keys.indexes(segment));
            assertThat(bucket.index(segment, IndexKind.TIMESTAMP).remaining()).isEqualTo(8);
        }
        assertThat(bucket.index(segment, IndexKind.OFFSET).remaining()).isEqualTo(ROOM_BYTES / 2);
    }
}
