package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiskPaceTest {
    private final DiskPace pace = new DiskPace(DiskUse.WRITE);
    private long nowMs;

    private void write(int times, long bytes, long tookMs) {
        for (int i = 0; i < times; i++) {
            pace.took(bytes, nowMs, nowMs + tookMs);
            nowMs += tookMs;
        }
    }

    private void crawl(int times, boolean areFollowersFaster) {
        for (int i = 0; i < times; i++) {
            write(1, 100, 3_000);
            pace.compared(areFollowersFaster);
        }
    }

    @Test
    void threeSlowWritesInARowMakeAFolderSlowAndTwentyQuickOnesEndThat() {
        write(2, 100, 10);
        write(1, 100, 9);
        write(2, 100, 10);
        assertThat(pace.isSlow()).isFalse();
        write(1, 100, 10);
        write(19, 100, 0);
        assertThat(pace.isSlow()).isTrue();
        write(1, 100, 0);
        assertThat(pace.isClear()).isTrue();
    }

    @Test
    void onlyWritesThatStaySlowConcernAnOperator() {
        write(1, 100, 30_000);
        assertThat(pace.isSlowForLong(nowMs)).isFalse();
        write(25, 100, 200);
        assertThat(pace.isSlowForLong(nowMs)).isTrue();
        assertThat(pace.isSlowForLong(nowMs + 61_000)).isFalse();
        write(3, 100, 0);
        write(1, 100, 200);
        assertThat(pace.isSlowForLong(nowMs)).isFalse();
    }

    @Test
    void aSaturatedDiskMayTakeLongerForLargeWrites() {
        write(100, 1 << 20, 50);
        assertThat(pace.isClear()).isTrue();
        write(3, 16 << 20, 200);
        assertThat(pace.isSlow()).isTrue();
    }

    @Test
    void aFolderIsOutpacedAfterThreeVerySlowWritesUntilAFasterOne() {
        crawl(2, true);
        assertThat(pace.isOutpaced()).isFalse();
        crawl(1, true);
        assertThat(pace.isOutpaced()).isTrue();
        write(1, 100, 999);
        assertThat(pace.isOutpaced()).isFalse();
    }

    @Test
    void followersThatAreSlowTooOutpaceNobody() {
        for (int i = 0; i < 10; i++) {
            crawl(1, true);
            crawl(1, false);
        }
        assertThat(pace.isMatched()).isTrue();
        assertThat(pace.isOutpaced()).isFalse();
    }

    @Test
    void writesThatOnePauseHasDelayedCountOnce() {
        for (int thread = 0; thread < 8; thread++) {
            pace.took(100, thread, 60_000 + thread);
            pace.compared(true);
        }
        assertThat(pace.isOutpaced()).isFalse();
    }

    @Test
    void aRareQuickWriteDoesNotKeepAnOldVerdictAlive() {
        write(1, 100, 1_000);
        nowMs += 300_001;
        write(1, 100, 0);
        assertThat(pace.isOutdated(nowMs)).isTrue();
    }
}
