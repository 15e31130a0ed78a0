package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.SubjectPages;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Version;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the answers about subjects. In expected texts, apostrophes stand for quotes. */
class SubjectPagesTest {
    private final FakeSchemas schemas = new FakeSchemas();
    private final SubjectPages pages = new SubjectPages(schemas.sight());

    private static String text(Object json) {
        return json.toString().replace('"', '\'');
    }

    private String list(String query) throws Refusal {
        schemas.catchUp().join();
        return text(pages.subjects(Query.parse(query)));
    }

    private void delete(Version version) {
        schemas.apply(new Change.PutVersion(version.deleted()));
    }

    @Test
    void theListHasWhatTheUserSeesAndDeletedSubjectsOnRequest() throws Refusal {
        schemas.add("orders-value", 1, "id");
        delete(schemas.add("orders-value", 2, "id note?"));
        delete(schemas.add("gone", 1, "id"));
        schemas.add("secret-key", 1, "id");

        assertThat(list(null))
                .isEqualTo("{'found':1,'subjects':[{'name':'orders-value','topic':'orders','type':'AVRO','latest':1,"
                        + "'deleted':false,'versionCount':2,'deletedCount':1,'referenceCount':0,'level':'BACKWARD',"
                        + "'mode':'READWRITE'}]}");
        assertThat(list("deleted")).contains("'found':2", "'name':'gone','topic':null", "'deleted':true");
    }

    @Test
    void aLongListIsCutOffAndSearched() throws Refusal {
        IntStream.range(0, 1_100).forEach(index -> schemas.add("Topic-" + index + "-value", 1, "id"));

        assertThat(list("limit=5000").split("'name'", -1)).hasSize(1 + 1_000);
        assertThat(list("find=topic-1099")).contains("'found':1,", "Topic-1099-value");
    }

    @Test
    void aVersionNamesItsReferencesAndTheReferrersThatTheUserSees() throws Refusal {
        Reference address = new Reference("a", "address", 1);
        schemas.add("address", 1, "street");
        schemas.add("orders-value", 2, "@a", address);
        schemas.add("secret-value", 2, "@a", address);

        assertThat(text(pages.schema("orders-value", Query.parse("version=1"))))
                .contains("'text':'@a'", "'references':[{'name':'a','subject':'address','version':1}]");
        assertThat(text(pages.schema("address", Query.parse("version=1"))))
                .endsWith("'referrerCount':1,'referrers':[{'subject':'orders-value','version':1,'id':2}]}");
    }

    @ParameterizedTest
    @CsvSource({
        "secret-value, version=1, 403",
        ":.c:secret-key, version=1, 403",
        "orders-value, version=2, 404",
        "other, version=1, 404",
        "orders-value, , 400"
    })
    void aRefusalHasItsStatus(String subject, String query, int status) {
        schemas.add("secret-value", 1, "id");
        schemas.add("orders-value", 1, "id");

        assertThatThrownBy(() -> pages.schema(subject, Query.parse(query)))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.status()).isEqualTo(status));
    }

    @Test
    void aTopicHasItsSubjectsInAllContexts() {
        Stream.of("orders-key", ":.c:orders-value", "orders-2-value").forEach(name -> schemas.add(name, 1, "id"));
        schemas.catchUp().join();

        assertThat(pages.ofTopic("orders")).containsExactly("orders-key", ":.c:orders-value");
    }
}
