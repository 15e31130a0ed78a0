package io.ottla.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the dependencies between packages. A lower package must not use a higher one. */
class ArrowsTest {
    private static final String BROKER = "io.ottla.broker.";

    @ParameterizedTest
    @CsvSource({
        "wire, storage",
        "wire, controller",
        "wire, broker",
        "storage, controller",
        "storage, broker",
        "controller, broker"
    })
    void lowerModulesDoNotUseHigherOnes(String lower, String upper) {
        check("io.ottla." + lower + "..", "io.ottla." + upper + "..");
    }

    @ParameterizedTest
    @CsvSource({
        "metrics, net",
        "metrics, shard",
        "metrics, dispatch",
        "metrics, partition",
        "metrics, api",
        "net, dispatch",
        "net, shard",
        "net, partition",
        "net, api",
        "shard, net",
        "shard, dispatch",
        "shard, partition",
        "shard, api",
        "dispatch, partition",
        "dispatch, shard",
        "dispatch, api",
        "partition, net",
        "partition, api",
        "metadata, api",
        "net, config",
        "config, api"
    })
    void lowerPackagesOfTheBrokerDoNotUseHigherOnes(String lower, String upper) {
        check(BROKER + lower + "..", BROKER + upper + "..");
    }

    @Test
    void packagesOfTheBrokerHaveNoCycles() {
        slices().assignedFrom(packages()).should().beFreeOfCycles().check(ProductionClasses.ALL);
    }

    private static SliceAssignment packages() {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                String name = type.getPackageName();
                return (name + ".").startsWith(BROKER) ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages of the broker";
            }
        };
    }

    /** Each library is used only by the packages that are made for it. The broker uses none of Kafka's classes. */
    @ParameterizedTest
    @CsvSource({
        "io.netty.., io.ottla.broker.[net|peer]..",
        "io.prometheus.., io.ottla.broker.metrics.prometheus..",
        "com.sun.net.httpserver.., io.ottla.broker.[console|metrics.prometheus]..",
        "org.apache.kafka.., nobody"
    })
    void librariesAreUsedOnlyByTheirPackages(String library, String allowed) {
        ArchRule rule = noClasses()
                .that()
                .resideOutsideOfPackage(allowed)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library);
        rule.check(ProductionClasses.ALL);
    }

    private static void check(String lower, String upper) {
        ArchRule rule = noClasses()
                .that()
                .resideInAPackage(lower)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(upper)
                .allowEmptyShould(false);
        rule.check(ProductionClasses.ALL);
    }
}
