package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the parameters of a request for messages in the console. For example, {@code before=0:12} asks for messages of
 * partition 0 before offset 12.
 */
class MessageWindowTest {
    private static MessageWindow window(String query) throws Refusal {
        return MessageWindow.of(Query.parse(query));
    }

    @Test
    void withoutParametersTheLastMessagesOfAllPartitionsAreRead() throws Refusal {
        MessageWindow window = window(null);

        assertThat(window.partition()).isEmpty();
        assertThat(window.isForward()).isFalse();
        assertThat(window.limit()).isEqualTo(50);
        assertThat(window.span()).isEqualTo(50);
    }

    @Test
    void countsAndSizesAreBounded() throws Refusal {
        assertThat(window("limit=9223372036854775807").limit()).isEqualTo(200);
        assertThat(window("limit=0").limit()).isEqualTo(1);
        assertThat(window("find=x&limit=200").span()).isEqualTo(2_000);
        assertThat(window("limit=1&bytes=999999999").valueBytesMax()).isEqualTo(1 << 20);
    }

    @Test
    void onlyASingleMessageHasALongValue() throws Refusal {
        assertThat(window("limit=2&bytes=1000000").valueBytesMax()).isEqualTo(2_048);
    }

    @Test
    void olderMessagesAreFoundByPartition() throws Refusal {
        assertThat(window("before=0:12&before=3:7").before()).containsOnly(Map.entry(0, 12L), Map.entry(3, 7L));
    }

    @Test
    void partitionsWithoutOlderMessagesAreNotReadAgain() throws Refusal {
        MessageWindow window = window("before=0:12&before=3:7");

        assertThat(window.edgeOf(3, 2, 20, -1)).isEqualTo(7);
        assertThat(window.edgeOf(1, 2, 20, -1)).isEqualTo(2);
        assertThat(window(null).includes(1)).isTrue();
        assertThat(window("partition=2").includes(1)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit=-1", "offset=x", "before=3", "before=a:b", "time=1e3", "find=%zz"})
    void wrongParametersAreRefused(String query) {
        assertThatThrownBy(() -> window(query))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.status()).isEqualTo(400));
    }
}
