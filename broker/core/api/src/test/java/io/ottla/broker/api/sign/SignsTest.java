package io.ottla.broker.api.sign;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker finds its signs, and tells a viewer those that the viewer may see. */
class SignsTest {
    private static final Viewer ADMIN = new Viewer(true, any -> true, any -> true, any -> true);

    private static Sign heldUp(String group, long amount, String detail) {
        return new Sign(
                Sign.Type.KEY_HOLDS_UP, Optional.of(new TopicPartition("t", 0)), Optional.of(group), amount, detail);
    }

    private static Sign damaged(String topic, int partition) {
        return Sign.ofPartition(Sign.Type.REPLICA_DAMAGED, new TopicPartition(topic, partition));
    }

    @Test
    void hiddenTopicsAreNeitherNamedNorCounted() {
        List<Sign> all = List.of(damaged("hidden", 0), damaged("t", 5), damaged("t", 2));

        assertThat(Sign.shown(all, new Viewer(true, "t"::equals, any -> true, any -> true)))
                .containsExactly(new Sign(Sign.Type.REPLICA_DAMAGED, Optional.of(new TopicPartition("t", 2)), 2, ""));
    }

    @Test
    void aHoldUpNeedsTheRightToSeeItsGroupAndItsKeyTheRightToRead() {
        List<Sign> all = List.of(heldUp("b", 1, "7 of b"), heldUp("a", 1, "3 of a"));

        assertThat(Sign.shown(all, ADMIN)).containsExactly(heldUp("a", 2, "3 of a"));
        assertThat(Sign.shown(all, new Viewer(true, any -> true, topic -> false, "b"::equals)))
                .containsExactly(heldUp("b", 1, "7"));
    }

    @Test
    void theDetailBelongsToThePartitionThatIsNamed() {
        List<Sign> all = Stream.of(5, 2)
                .map(index -> new Sign(
                        Sign.Type.TRANSACTION_HANGS, Optional.of(new TopicPartition("t", index)), 1, "of " + index))
                .toList();

        assertThat(Sign.shown(all, ADMIN)).map(Sign::detail).containsExactly("of 2");
    }

    @ParameterizedTest
    @CsvSource({"365, 31, false", "365, 29, true", "90, 29, false", "90, 17, true", "90, -1, true"})
    void aCertificateCountsNearItsEnd(long lifeDays, long leftDays, boolean isSign) {
        long untilMs = TimeUnit.DAYS.toMillis(lifeDays);

        assertThat(Signs.ofCertificate("SSL", 0, untilMs, untilMs - TimeUnit.DAYS.toMillis(leftDays))
                        .isPresent())
                .isEqualTo(isSign);
    }

    @Test
    void theFieldCarriesSignsAndSkipsThoseOfLaterReleases() {
        List<Sign> signs = List.of(Sign.ofBroker(Sign.Type.CLOCK, -7, "März"), heldUp("g", 2, "7 key"));
        RawTaggedField field = SignsField.of(signs).getFirst();
        assertThat(SignsField.in(List.of(field))).contains(signs);

        byte[] later = field.data().clone();
        later[1] = 'B';
        assertThat(SignsField.in(List.of(new RawTaggedField(field.tag(), later))))
                .contains(signs.subList(1, 2));
    }
}
