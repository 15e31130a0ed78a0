package io.ottla.registry.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.parse.Parser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A key or value passes if its id or GUID belongs to the topic's subject. */
class PayloadCheckTest {
    private static final SubjectName SUBJECT = SubjectName.ofTopic("orders", false);

    private Registry registry = Registry.EMPTY;
    private long offset;

    private Version register(String subject, int id, String text) {
        Schema schema = Schema.in(new JsonFields(Map.of("schema", text)));
        var key = new VersionKey(SubjectName.parse(subject), id);
        Version version = new Version(key, id, schema.digest(), schema, false, Map.of());
        apply(new Change.PutVersion(version));
        return version;
    }

    private void apply(Change change) {
        registry = registry.apply(change, offset++);
    }

    private PayloadCheck ids() {
        return new PayloadCheck(registry, SUBJECT, Optional.empty());
    }

    private PayloadCheck full() {
        Parser parser = new Parser(List.of(new WordsFormat()));
        return new PayloadCheck(registry, SUBJECT, Optional.of(new PayloadCheck.Decoding(parser, 20)));
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static ByteBuffer withId(int id, String payload) {
        return ByteBuffer.allocate(100)
                .put((byte) 0)
                .putInt(id)
                .put(text(payload))
                .flip();
    }

    private static ByteBuffer header(Version version) {
        return ByteBuffer.allocate(17)
                .put((byte) 1)
                .putLong(version.guid().getMostSignificantBits())
                .putLong(version.guid().getLeastSignificantBits())
                .flip();
    }

    private static String verdict(PayloadCheck check, ByteBuffer bytes, ByteBuffer header) {
        return check.check(bytes, header)
                .map(fault -> (fault.isUnknown() ? "unknown: " : "invalid: ") + fault.reason())
                .orElse("passes");
    }

    @Test
    void eachRecordGetsItsOwnVerdictAfterAGoodOne() {
        register("orders-value", 1, "a");
        register("secret-value", 2, "b");
        PayloadCheck check = ids();

        assertThat(verdict(check, withId(1, "anything"), null)).isEqualTo("passes");
        assertThat(verdict(check, withId(2, "b"), null))
                .startsWith("unknown: with the schema id 2, which the subject orders-value lacks")
                .doesNotContain("secret");
        assertThat(verdict(check, withId(2, "b"), null)).startsWith("unknown");
        assertThat(verdict(check, withId(1, "").put(0, (byte) 7), null)).startsWith("invalid: without a schema id");
        assertThat(verdict(check, withId(1, "").limit(4), null)).startsWith("invalid");
        assertThat(verdict(check, text(""), null)).startsWith("invalid");
        assertThat(verdict(check, withId(1, ""), null)).isEqualTo("passes");
        assertThat(verdict(check, null, text("anything"))).isEqualTo("passes");
    }

    @Test
    void theHeaderCountsBeforeThePrefix() {
        Version own = register("orders-value", 1, "a");
        Version other = register("other-value", 2, "b");
        PayloadCheck check = full();

        assertThat(verdict(check, text("a"), header(own))).isEqualTo("passes");
        assertThat(verdict(check, text("b"), header(own))).contains("does not fit");
        assertThat(verdict(check, withId(1, "a"), header(other))).startsWith("unknown: with the schema GUID");
        assertThat(verdict(check, withId(1, "a"), header(own).limit(16))).contains("header");
    }

    @Test
    void aVersionCountsUntilItIsDeletedForGood() {
        Version version = register("orders-value", 1, "a");
        apply(new Change.DeleteSubject(SUBJECT, 1));
        assertThat(verdict(full(), withId(1, "a"), null)).isEqualTo("passes");

        apply(new Change.RemoveVersion(version.key()));
        assertThat(verdict(ids(), withId(1, "a"), null)).startsWith("unknown");
    }

    @Test
    void theSubjectMayBeInAnotherContextOrBehindAnAlias() {
        Version inContext = register(":.team:orders-value", 1, "a");
        register("shared", 2, "b");
        assertThat(verdict(full(), withId(1, "a"), null)).isEqualTo("passes");
        assertThat(verdict(full(), text("a"), header(inContext))).isEqualTo("passes");

        apply(new Change.SetConfig(SUBJECT, Optional.of(new Config(Map.of(Config.ALIAS, "shared")))));
        assertThat(verdict(full(), withId(2, "b"), null)).isEqualTo("passes");
        assertThat(verdict(ids(), withId(1, "a"), null)).contains("the subject shared lacks");
    }

    @Test
    void aPayloadIsDecodedWithTheSchemaThatItNames() {
        register("orders-value", 1, "a");
        register("orders-value", 2, "b");
        register("orders-value", 3, "!");
        PayloadCheck check = full();

        assertThat(verdict(check, withId(1, "a"), null)).isEqualTo("passes");
        assertThat(verdict(check, withId(2, "b"), null)).isEqualTo("passes");
        assertThat(verdict(check, withId(1, "b"), null))
                .startsWith("invalid: that does not fit its schema, version 1 of orders-value: the field a is missing");
        assertThat(verdict(check, withId(3, "a"), null)).contains("cannot parse version 3 of orders-value");
        assertThat(verdict(check, withId(1, "a ".repeat(8)), null)).contains("at most 20 are decoded");
    }
}
