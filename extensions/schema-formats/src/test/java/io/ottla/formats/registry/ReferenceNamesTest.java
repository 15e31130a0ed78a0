package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.image.Reference;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A name stands for one schema, also in the references of references. An order refers to an id, and to a customer who has one. */
class ReferenceNamesTest {
    private static final Reference CUSTOMER = new Reference("Customer", "customer", 1);

    /** @param id takes a type */
    record Texts(String type, String id, String customer, String order) {}

    static List<Texts> formats() {
        return List.of(
                new Texts(
                        "AVRO",
                        "{'type':'record','name':'Id','fields':[{'name':'a','type':'%s'}]}",
                        "{'type':'record','name':'Customer','fields':[{'name':'id','type':'Id'}]}",
                        "['Id','Customer']"),
                new Texts(
                        "PROTOBUF",
                        "message Id { optional %s a = 1; }",
                        "import 'Id'; message Customer { optional Id id = 1; }",
                        "import 'Id'; import 'Customer'; message Order { optional Id id = 1; optional Customer customer = 2; }"),
                new Texts(
                        "JSON",
                        "{'title':'%s'}",
                        "{'items':{'$ref':'Id'}}",
                        "{'anyOf':[{'$ref':'Id'},{'$ref':'Customer'}]}"));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void twoSchemasOfOneNameAreRefusedInEitherOrder(Texts texts) throws Exception {
        RealRegistry registry = withCustomer(texts);

        for (Reference[] references : new Reference[][] {{id(2), CUSTOMER}, {CUSTOMER, id(2)}}) {
            assertThat(registry.verdictOn(texts.order(), references))
                    .isEqualTo(
                            "42201 Invalid schema: the name 'Id' stands for two schemas: the schema refers to version 2 of subject 'id', and"
                                    + " version 1 of subject 'customer' to version 1 of subject 'id'. Let both refer to the same version");
        }
        assertThat(registry.verdictOn(texts.order(), id(1), CUSTOMER)).startsWith("id ");
    }

    @ParameterizedTest
    @MethodSource("formats")
    void twoCopiesOfOneSchemaPassUnlessTheirReferencesDiffer(Texts texts) throws Exception {
        RealRegistry registry = withCustomer(texts);
        registry.setLevel("NONE");
        registry.store("copy", 1, 11, texts.id().formatted("string"));
        registry.store("customer", 2, 14, texts.customer(), id(2));
        registry.store("order", 1, 15, texts.order(), id(2), new Reference("Customer", "customer", 2));

        assertThat(registry.verdictOn(texts.order(), new Reference("Id", "copy", 1), CUSTOMER))
                .startsWith("id ");
        assertThat(registry.verdictOn(texts.customer(), CUSTOMER, new Reference("Order", "order", 1)))
                .startsWith("42201")
                .contains("the name 'Id'");
    }

    @ParameterizedTest
    @MethodSource("formats")
    void aStoredVersionWithBothStaysInUse(Texts texts) throws Exception {
        RealRegistry registry = withCustomer(texts);
        registry.store(1, texts.order(), CUSTOMER, id(2));

        assertThat(registry.parsed(1).text()).contains("Customer");
        assertThat(registry.verdictOn(texts.order(), CUSTOMER, id(2))).isEqualTo("id 1");
        assertThat(registry.verdictOn(texts.order(), CUSTOMER, id(1))).isEqualTo("id 14");
    }

    @Test
    void twoSpellingsOfOneAddressAreOneName() throws Exception {
        RealRegistry registry = withCustomer(formats().getLast());
        String order = "{'anyOf':[{'$ref':'./Id'},{'$ref':'Customer'}]}";

        assertThat(registry.verdictOn(order, new Reference("./Id", "id", 2), CUSTOMER))
                .startsWith("42201")
                .contains("'./Id' and 'Id' have one address");
        assertThat(registry.verdictOn(order, new Reference("./Id", "id", 1), CUSTOMER))
                .startsWith("id ");
    }

    private static RealRegistry withCustomer(Texts texts) throws Exception {
        RealRegistry registry = new RealRegistry(texts.type());
        registry.store("id", 1, 11, texts.id().formatted("string"));
        registry.store("id", 2, 12, texts.id().formatted("double"));
        registry.store("customer", 1, 13, texts.customer(), id(1));
        return registry;
    }

    private static Reference id(int version) {
        return new Reference("Id", "id", version);
    }
}
