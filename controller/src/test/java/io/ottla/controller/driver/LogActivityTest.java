package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo.Activity;
import org.junit.jupiter.api.Test;

class LogActivityTest {
    private long nowNs;
    private final LogActivity activity = new LogActivity(100, () -> nowNs);

    @Test
    void aCommitTakesItsTimeForAllRecordsOfTheWrite() {
        activity.appendedUpTo(104);
        nowNs = 30;
        activity.appendedUpTo(105);
        activity.committed(103);
        nowNs = 80;
        activity.committed(104);

        assertThat(activity.totals()).isEqualTo(new Activity(5, 0, 1, 20));
    }

    @Test
    void aWriteThatAnotherLeaderReplacesHasNoCommit() {
        activity.appendedUpTo(104);
        activity.followed(0, 100);
        activity.followed(7, 107);
        activity.appendedUpTo(107);
        activity.committed(107);

        assertThat(activity.totals()).isEqualTo(new Activity(4, 7, 0, 0));
    }
}
