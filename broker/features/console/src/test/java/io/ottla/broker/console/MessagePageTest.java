package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests which messages of a topic the console shows on one page, and where the next page begins. */
class MessagePageTest {
    private static final Pattern PLACE = Pattern.compile("\"partition\":(\\d+),\"offset\":(\\d+),\"time\"");

    private static BatchRecord message(long offset, long timestamp, String value) {
        ByteBuffer bytes = ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8));
        return new BatchRecord(offset, timestamp, null, bytes, List.of());
    }

    private static MessagePage page(String query) throws Refusal {
        MessagePage page = new MessagePage("colours", MessageWindow.of(Query.parse(query)), Optional::empty);
        page.add(0, List.of(message(10, 100, "red"), message(11, 300, "green")));
        page.add(1, List.of(message(70, 200, "blue"), message(71, 400, "red")));
        page.paging().cover(0, 10, 10, 12, 12);
        page.paging().cover(1, 70, 70, 72, 72);
        return page;
    }

    /** The messages that the page shows, each as {@code partition:offset}. */
    private static List<String> places(MessagePage page) {
        Matcher matcher = PLACE.matcher(page.json().toString());
        List<String> places = new ArrayList<>();
        while (matcher.find()) {
            places.add(matcher.group(1) + ":" + matcher.group(2));
        }
        return places;
    }

    @Test
    void theNewestOfAllPartitionsComeFirst() throws Refusal {
        assertThat(places(page(null))).containsExactly("1:71", "0:11", "1:70", "0:10");
    }

    @Test
    void messagesBeyondTheLimitAreOfferedAsOlder() throws Refusal {
        MessagePage page = page("limit=2");

        assertThat(places(page)).containsExactly("1:71", "0:11");
        assertThat(page.json().toString())
                .contains("\"older\":[{\"partition\":0,\"offset\":11},{\"partition\":1,\"offset\":71}]");
    }

    @Test
    void messagesBeyondTheLimitOfAForwardReadAreOfferedAsNewer() throws Refusal {
        assertThat(page("after=0:10&after=1:70&limit=3").json().toString())
                .contains("\"older\":[],\"newer\":[{\"partition\":0,\"offset\":12},{\"partition\":1,\"offset\":71}]");
    }

    @Test
    void aMessageWithAnOldTimestampKeepsItsPlaceInItsPartition() throws Refusal {
        MessagePage page = page("limit=3");
        page.add(0, List.of(message(12, 1, "grey")));

        assertThat(places(page)).containsExactly("1:71", "0:12", "0:11");
    }

    @Test
    void aTimeShowsTheFirstMessagesFromThenOn() throws Refusal {
        assertThat(places(page("time=100&limit=2"))).containsExactly("1:70", "0:10");
    }

    @Test
    void aFilterShowsOnlyWhatContainsTheText() throws Refusal {
        MessagePage page = page("find=red");

        assertThat(places(page)).containsExactly("1:71", "0:10");
        assertThat(page.json().toString()).contains("\"searched\":4");
    }

    @Test
    void aHeaderNameThatIsCutOffIsMarked() throws Refusal {
        MessagePage page = page(null);
        page.add(2, List.of(new BatchRecord(0, 0, null, null, List.of(new RecordHeader("n".repeat(129), null)))));

        assertThat(page.json().toString()).contains("nnn\",\"value\":null,\"cut\":true}");
    }
}
