package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.Gap;
import io.ottla.broker.status.rule.Facts;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the start page takes a new survey. */
class CheckupsTest {
    private final Facts facts = new Facts();
    private final List<Runnable> background = new ArrayList<>();
    private long nowMs = 1_000_000;
    private long surveyMs;
    private int surveys;

    private final Checkups checkups = new Checkups(
            known -> {
                surveys++;
                nowMs += surveyMs;
                return facts.state();
            },
            background::add,
            () -> nowMs);

    private static Snapshot withPartition(List<Integer> inSync, long endOffset) {
        var partition = new Snapshot.Partition(0, 1, List.of(1, 2), inSync, endOffset, 0, endOffset);
        return Snapshot.NONE.with(Map.of("t", new Snapshot.Topic("t", Uuid.ZERO, false, List.of(partition))));
    }

    @ParameterizedTest
    @CsvSource({"5, false, 10000", "3000, false, 15000", "20000, false, 60000", "5, true, 60000"})
    void aSurveyIsKeptLongerIfItIsSlowOrRefused(long tookMs, boolean hasLogin, long keptMs) throws Exception {
        surveyMs = tookMs;
        facts.gaps.add(new Gap(Gap.Part.GROUPS, ""));
        Snapshot known = Snapshot.none(hasLogin ? Snapshot.Sight.WHOLE_CLUSTER : Snapshot.Sight.ALL);
        checkups.state(known);

        nowMs += keptMs - 1;
        checkups.state(known);
        assertThat(surveys).isEqualTo(1);

        nowMs++;
        checkups.state(known);
        assertThat(surveys).isEqualTo(2);
    }

    @Test
    void anOpenPageWaitsOnlyForTheFirstSlowSurvey() throws Exception {
        surveyMs = 5_000;
        checkups.state(Snapshot.NONE);

        for (int second = 0; second < 50; second++) {
            nowMs += 1_000;
            long askedMs = nowMs;
            checkups.state(Snapshot.NONE);
            checkups.state(Snapshot.NONE);
            assertThat(nowMs).isEqualTo(askedMs);
            background.forEach(Runnable::run);
            background.clear();
        }
        assertThat(surveys).isEqualTo(3);
    }

    @Test
    void aChangeInTheConsoleOutdatesARenewal() throws Exception {
        surveyMs = 5_000;
        checkups.state(Snapshot.NONE);
        nowMs += 20_000;
        checkups.state(Snapshot.NONE);

        checkups.forget();
        background.getFirst().run();
        checkups.state(Snapshot.NONE);

        assertThat(surveys).isEqualTo(3);
    }

    @Test
    void aLostReplicaCausesASurveyAndTrafficDoesNot() throws Exception {
        checkups.state(withPartition(List.of(1, 2), 0));
        checkups.state(withPartition(List.of(1, 2), 500));
        assertThat(surveys).isEqualTo(1);

        checkups.state(withPartition(List.of(1), 500));
        assertThat(surveys).isEqualTo(2);
    }

    @Test
    void aChangeInTheConsoleAndAClockThatIsSetBackCauseASurvey() throws Exception {
        checkups.state(Snapshot.NONE);
        checkups.forget();
        checkups.state(Snapshot.NONE);
        nowMs--;
        checkups.state(Snapshot.NONE);

        assertThat(surveys).isEqualTo(3);
    }
}
