package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A version that would show other values is refused. Those that are stored stay, and do not block their subject. */
class MisreadingsTest {
    private static final String NOTE = ",{'name':'note','type':'string','default':''}";

    private final RealRegistry avro = new RealRegistry("AVRO");

    @Test
    void anotherScaleIsRefusedWithARemedyThatPasses() throws Exception {
        avro.register(order(2, ""));

        assertThat(avro.verdictOn(order(4, "")))
                .startsWith("409")
                .endsWith(
                        "A reader with the new schema misreads records of version 1, at Order.price: the new schema changes the logical type"
                                + " from decimal(9, 2) to decimal(9, 4). Keep decimal(9, 2), and put the new type into a new field with a default.");
        assertThat(avro.verdictOn(order(2, ",{'name':'exact','type':['null'," + decimal(4) + "],'default':null}")))
                .isEqualTo("id 2");
    }

    @Test
    void aSubjectWhoseVersionsMisreadEachOtherGoesOnFromItsLatest() throws Exception {
        avro.setLevel("FULL_TRANSITIVE");
        avro.store(1, order(2, ""));
        avro.store(2, order(4, ""));

        assertThat(avro.verdictOn(order(2, ""))).isEqualTo("id 1");
        assertThat(avro.verdictOn(order(2, NOTE))).startsWith("409").contains("records of version 2");
        assertThat(avro.verdictOn(order(4, NOTE))).isEqualTo("id 3");
    }

    @Test
    void aFailureStillCountsAgainstAVersionThatTheLatestMisreads() throws Exception {
        avro.setLevel("BACKWARD_TRANSITIVE");
        String prices = IntStream.range(0, 30)
                .mapToObj(index -> ",{'name':'p" + index + "','type':TYPE}")
                .collect(Collectors.joining());
        avro.store(1, order(2, prices.replace("TYPE", decimal(2)) + NOTE));
        avro.store(2, order(4, prices.replace("TYPE", decimal(4))));

        assertThat(avro.verdictOn(
                        order(4, prices.replace("TYPE", decimal(4)) + ",{'name':'note','type':'int','default':0}")))
                .startsWith("409")
                .contains("fails on records of version 1, at Order.note")
                .doesNotContain("misreads");
    }

    @Test
    void anotherMisreadingStillCountsAgainstAVersionThatTheLatestMisreads() throws Exception {
        String time = ",{'name':'at','type':{'type':'long','logicalType':'timestamp-%s'},'default':0}";
        avro.setLevel("FULL_TRANSITIVE");
        avro.store(1, order(2, time.formatted("millis")));
        avro.store(2, order(4, ""));

        assertThat(avro.verdictOn(order(4, time.formatted("micros"))))
                .startsWith("409")
                .contains("misreads records of version 1, at Order.at")
                .doesNotContain("Order.price");
        assertThat(avro.verdictOn(order(4, time.formatted("millis")))).isEqualTo("id 3");
    }

    @Test
    void aFieldThatIsMisreadAlreadyMayBeRenamed() throws Exception {
        RealRegistry protobuf = new RealRegistry("PROTOBUF");
        String file = "syntax = 'proto3'; message A { %s = 1; }";
        protobuf.setLevel("FULL_TRANSITIVE");
        protobuf.store(1, file.formatted("int32 a"));
        protobuf.store(2, file.formatted("int64 a"));

        assertThat(protobuf.verdictOn(file.formatted("int64 b"))).isEqualTo("id 3");
    }

    @Test
    void aTransitiveLevelSeesAChangeOfMeaningInTwoSteps() throws Exception {
        avro.setLevel("BACKWARD_TRANSITIVE");
        avro.register("{'type':'long','logicalType':'timestamp-millis'}");

        assertThat(avro.verdictOn("'long'")).isEqualTo("id 2");
        assertThat(avro.verdictOn("{'type':'long','logicalType':'timestamp-micros'}"))
                .startsWith("409")
                .contains("version 1");
    }

    @Test
    void aSubjectThatHasChangedItsPackageKeepsTheLatest() throws Exception {
        RealRegistry protobuf = new RealRegistry("PROTOBUF");
        String file = "syntax = 'proto3'; package %s; message A { A next = 1; %s }";
        protobuf.setLevel("FULL_TRANSITIVE");
        protobuf.store(1, file.formatted("shop.v1", ""));
        protobuf.store(2, file.formatted("billing", ""));

        assertThat(protobuf.verdictOn(file.formatted("shop.v1", ""))).isEqualTo("id 1");
        assertThat(protobuf.verdictOn(file.formatted("shop.v2", "")))
                .startsWith("409")
                .contains("from billing to shop.v2");
        assertThat(protobuf.verdictOn(file.formatted("billing", "bool paid = 2;")))
                .isEqualTo("id 3");
    }

    private static String order(int scale, String otherFields) {
        return "{'type':'record','name':'Order','fields':[{'name':'price','type':" + decimal(scale) + "}" + otherFields
                + "]}";
    }

    private static String decimal(int scale) {
        return "{'type':'bytes','logicalType':'decimal','precision':9,'scale':" + scale + "}";
    }
}
