package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.RecordDecoder;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how messages with schemas are shown and searched. In expected texts, apostrophes stand for quotes. */
class DecodedMessagesTest {
    private final FakeSchemas schemas = new FakeSchemas();
    private LongSupplier clockMs = () -> 0;

    private static ByteBuffer bytes(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static BatchRecord message(String key, String value, RecordHeader... headers) {
        return new BatchRecord(0, 0, bytes(key), bytes(value), List.of(headers));
    }

    private String page(String query, BatchRecord... messages) throws Refusal {
        MessagePage page = new MessagePage(
                "orders",
                MessageWindow.of(Query.parse(query)),
                () -> Optional.of(new RecordDecoder(schemas.sight(), clockMs)));
        page.add(0, List.of(messages));
        return page.json().toString().replace('"', '\'').replace("\\u0000", "0").replace("\\'", "`");
    }

    @Test
    void theJsonStandsBesideTheBytes() throws Refusal {
        schemas.add("orders-value", 65, "id");
        schemas.add("other-value", 65, "id");

        assertThat(page(null, message("plain", "\0\0\0\0Aid")))
                .contains("'key':{'bytes':5,'text':'plain'},'value':{'bytes':7,'text':'0000Aid',"
                        + "'schema':{'subject':'orders-value','version':1,'id':65},"
                        + "'decoded':{'text':'{`fields`:[`id`]}'}}");
        assertThat(page("bytes=7", message(null, "\0\0\0\0Aid"))).contains("'decoded':{'text':'{`field','cut':true}");
    }

    @Test
    void aDoubtStandsBesideTheJson() throws Refusal {
        schemas.add("orders-value", 65, "id?");

        assertThat(page(null, message(null, "\0\0\0\0A" + WordsFormat.DOUBTFUL)))
                .contains("[`doubtful`]}','doubt':'It may be another.'}");
    }

    @Test
    void aHeaderMayNameTheSchemaOfAKey() throws Refusal {
        schemas.add("orders-key", 65, "id");
        RecordHeader header = new RecordHeader("__key_schema_id", bytes("\1" + "\0".repeat(15) + "A"));

        assertThat(page(null, message("id", "id", header)))
                .contains("'subject':'orders-key'", "'value':{'bytes':2,'text':'id'}");
    }

    @Test
    void aDeadLetterHasTheSubjectOfItsSource() throws Refusal {
        schemas.add("jobs-value", 65, "id");
        schemas.add("other-value", 65, "id");
        RecordHeader[] headers = Stream.of("topic=jobs", "partition=0", "offset=3")
                .map(pair -> pair.split("=", -1))
                .map(pair -> new RecordHeader("__dlq.errors." + pair[0], bytes(pair[1])))
                .toArray(RecordHeader[]::new);

        assertThat(page(null, message(null, "\0\0\0\0Aid", headers))).contains("'subject':'jobs-value'");
    }

    @Test
    void bytesThatStayHaveTheReason() throws Refusal {
        schemas.add("orders-value", 65, "id");
        schemas.add("orders-value", 66, "!");

        assertThat(page(null, message("\0\0\0\0C", "\0\0\0\0Ax"), message("\0\0\0\0D", "\0\0\0\0B")))
                .contains(
                        "'id':65},'undecoded':'the field id is missing'",
                        "'undecoded':'the schema is invalid: ",
                        "'undecoded':'the registry has no schema with the id 67'");
        assertThat(schemas.catchUps()).isEqualTo(1);
        schemas.loseLeader();
        assertThat(page(null, message(null, "\0\0\0\0C"))).contains("cannot read the registry's topic");
    }

    @Test
    void aSchemaNeedsOneSubjectThatTheUserSees() throws Refusal {
        schemas.add("secret-value", 65, "salary?");
        schemas.add("open-value", 66, "id");
        schemas.add("secret-value", 66, "id");

        assertThat(page(null, message("\0\0\0\0Aid", "\0\0\0\0Bid")))
                .contains("'undecoded':'the schema with the id 65 needs the right DESCRIBE", "'subject':'open-value'")
                .doesNotContain("secret");
        assertThat(page("find=fields", message(null, "\0\0\0\0Aid"))).contains("'messages':[]");
    }

    @Test
    void aSearchMatchesTheJsonAndTheBytes() throws Refusal {
        schemas.add("orders-value", 65, "id");
        BatchRecord[] messages = {
            message("in-json", "\0\0\0\0Aid red"), message("in-bytes", "\"red\""), message("none", "\0\0\0\0Aid")
        };

        assertThat(page("find=%22red%22", messages))
                .contains("in-json", "in-bytes")
                .doesNotContain("none");
    }

    @Test
    void aSlowSearchStopsDecodingAndStillShowsWhatItFound() throws Refusal {
        schemas.add("orders-value", 65, "id");
        AtomicLong nowMs = new AtomicLong();
        clockMs = () -> nowMs.addAndGet(1_000);
        BatchRecord slow = message(null, "\0\0\0\0Aid");

        assertThat(page("find=fields&limit=1", slow, slow, slow, slow, slow))
                .contains("'decoded':", "3 keys and values were searched only as bytes");
    }
}
