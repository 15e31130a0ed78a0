package io.ottla.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.retention.Retention;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A log finds its own records among segments that overlap, are missing, or are of other branches. */
class RemoteCatalogTest {
    private static final EpochEntry FIRST = new EpochEntry(0, 0);
    private static final Lineage STRAIGHT = new Lineage(List.of(FIRST), 0, 100);
    private static final Lineage FORKED = new Lineage(List.of(FIRST, new EpochEntry(2, 15)), 0, 100);

    /** A segment with one byte for each offset, whose time is its end. */
    private static RemoteSegment segment(Lineage log, int from, int to) {
        var partition = new RemotePartition("t", Uuid.ZERO, 0);
        return new RemoteSegment(
                partition, new Uuid(from, to), from, to, to - from, to, log.within(from, to), Map.of(), 1, 0, -1);
    }

    private static RemoteCatalog straight(int... bounds) {
        RemoteCatalog catalog = RemoteCatalog.EMPTY;
        for (int i = 0; i < bounds.length; i += 2) {
            catalog = catalog.with(segment(STRAIGHT, bounds[i], bounds[i + 1]));
        }
        return catalog;
    }

    @Test
    void overlapsCountOnceAndAGapEndsTheCover() {
        RemoteCatalog catalog = straight(0, 20, 5, 8, 15, 30, 40, 50);

        assertThat(catalog.coveredUntil(9, STRAIGHT)).isEqualTo(30);
        assertThat(catalog.spansFrom(9, STRAIGHT))
                .extracting(span -> span.fromOffset() + "-" + span.toOffset())
                .containsExactly("9-20", "20-30", "40-50");
    }

    @Test
    void aSegmentOfAnotherBranchServesOnlyUpToTheFork() {
        RemoteCatalog catalog = straight(0, 10, 10, 20, 20, 30);
        RemoteSegment own = segment(FORKED, 12, 18);

        assertThat(catalog.coveredUntil(0, FORKED)).isEqualTo(15);
        assertThat(catalog.tieredUntil(5, FORKED)).isEqualTo(10);
        assertThat(catalog.spanAt(25, FORKED)).isEmpty();
        assertThat(catalog.with(own).coveredUntil(0, FORKED)).isEqualTo(18);
        assertThat(catalog.with(own).newest()).contains(own);
    }

    @Test
    void recordsWithoutAnEpochMatchOnlyEachOther() {
        Lineage old = new Lineage(List.of(new EpochEntry(3, 50)), 0, 100);

        assertThat(straight(10, 20).with(segment(old, 0, 10)).coveredUntil(0, old))
                .isEqualTo(10);
    }

    @Test
    void aNotedStartSparesTheRecordsOfLaterLeaders() {
        var listing = new RemoteListing(
                RemoteCatalog.EMPTY,
                List.of(new Summary(0, 30), new Summary(2, 5)),
                Set.of(),
                List.of(),
                List.of(),
                List.of());

        assertThat(listing.logStartOffset(STRAIGHT)).isEqualTo(30);
        assertThat(listing.logStartOffset(FORKED)).isEqualTo(15);
    }

    @Test
    void retentionNeverKeepsFewerBytesThanAsked() {
        List<RemoteSpan> spans = straight(0, 10, 10, 30, 12, 40, 40, 60, 60, 90).spansFrom(0, STRAIGHT);
        for (int bytes = 0; bytes <= 100; bytes++) {
            assertThat(RemoteRetention.startOffset(new Retention(-1, bytes), spans, 60, 40, 0))
                    .isLessThanOrEqualTo(100 - bytes);
        }
        assertThat(RemoteRetention.startOffset(new Retention(-1, 60), spans, 60, 40, 0))
                .isEqualTo(40);
    }

    @Test
    void missingRecordsExpireOnlyWithTheSegmentAfterThem() {
        List<RemoteSpan> spans = straight(0, 10, 30, 40).spansFrom(0, STRAIGHT);

        assertThat(RemoteRetention.startOffset(new Retention(5, -1), spans, 60, 40, 45))
                .isEqualTo(10);
        assertThat(RemoteRetention.startOffset(new Retention(5, -1), spans, 60, 40, 46))
                .isEqualTo(40);
    }
}
