package io.ottla.broker.status.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeClusterResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A hundred brokers are scraped. Tests which of them survey the cluster, and how often. */
class SharedSurveyTest {
    private static final FindingCounts FOUND =
            new FindingCounts(true, Map.of(Map.of("kind", "of-a-later-release", "level", "bad"), 2L));

    private final List<Integer> ids = IntStream.rangeClosed(1, 100).boxed().toList();
    private final Map<Integer, KeptSurvey> brokers = new HashMap<>();
    private final List<Integer> surveyors = new ArrayList<>();
    private final Set<Integer> silent = new HashSet<>();
    private final Set<Integer> old = new HashSet<>();
    private KeptSurvey.Source source = () -> FOUND;
    private long nowMs;

    SharedSurveyTest() {
        ids.forEach(id -> brokers.put(id, new KeptSurvey(() -> survey(id), Runnable::run, () -> nowMs)));
    }

    private FindingCounts survey(int id) throws IOException, InterruptedException {
        surveyors.add(id);
        return source.survey();
    }

    private ApiMessage answer(int id, BrokerCalls.Call call) throws IOException {
        if (silent.contains(id)) {
            throw new IOException("no response");
        }
        return new DescribeClusterResponse()
                .unknownTaggedFields(
                        old.contains(id)
                                ? List.of()
                                : CountsField.of(brokers.get(id).counts().join()));
    }

    private List<FindingCounts> scrapeAll() {
        return ids.stream()
                .filter(id -> !silent.contains(id) && !old.contains(id))
                .map(id -> new ClusterFindings(id, ids, this::answer, brokers.get(id))
                        .read()
                        .orElseThrow())
                .toList();
    }

    @Test
    void oneSurveyServesAllScrapesUntilItsRestIsOver() {
        assertThat(surveyors).isEmpty();
        assertThat(scrapeAll()).containsOnly(FOUND);
        nowMs += KeptSurvey.REST_MS_MIN - 1;
        scrapeAll();
        assertThat(surveyors).containsExactly(1);

        nowMs++;
        scrapeAll();
        assertThat(surveyors).containsExactly(1, 1);
    }

    @Test
    void theNextBrokerStandsInForSilentAndOldOnes() {
        silent.add(1);
        old.add(2);

        assertThat(scrapeAll()).containsOnly(FOUND);
        assertThat(surveyors).containsExactly(3);
    }

    @Test
    void aFailedSurveyIsToldAsIncompleteAndIsNotRepeatedByOthers() {
        source = () -> {
            throw new IOException("too large");
        };

        assertThat(scrapeAll()).containsOnly(FindingCounts.FAILED);
        assertThat(surveyors).containsExactly(1);
    }

    @Test
    void aSurveyThatLacksRightsRestsLonger() {
        source = () -> new FindingCounts(false, Map.of());
        scrapeAll();
        nowMs += KeptSurvey.LONG_REST_MS - 1;
        scrapeAll();

        assertThat(surveyors).containsExactly(1);
    }
}
