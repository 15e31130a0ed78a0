package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.ottla.wire.message.ListGroupsRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the filters of a ListGroups request, which any client may send. */
class GroupListingTest {
    private static final int BITS = 17;

    /** The filters take under a second, and minutes if each entry is compared with each other. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void entriesWithEqualHashesCostNoQuadraticTime() {
        List<String> entries =
                IntStream.range(0, 1 << BITS).mapToObj(GroupListingTest::textOf).toList();
        var request = new ListGroupsRequest().statesFilter(entries).typesFilter(entries);

        assertThatNoException().isThrownBy(() -> new GroupListing(request, group -> true));
    }

    /** The two pieces have the same hash, so all texts of one length have too. */
    private static String textOf(int number) {
        String bits = Integer.toBinaryString(number | 1 << BITS);
        return bits.replace("0", "a~").replace("1", "b_");
    }
}
