package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.record.metadata.NoOpRecord;
import org.junit.jupiter.api.Test;

/** Tests which cluster images reach a coordinator. The coordinator is a {@link Diary}, which notes each of them. */
class ClusterChangesTest {

    @Test
    void anImageWithoutChangesDoesNotReachTheMachine() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.diary().seen.clear();

        diaries.broker.apply(new NoOpRecord());
        diaries.broker.publishWithoutSettling();
        diaries.broker.createTopic("another", 1);

        assertThat(diaries.diary().seen).containsExactly("2 topics");
    }
}
