package io.ottla.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the dependencies between packages. A lower package must not use a higher one. */
class ArrowsTest {
    private static final String BROKER = "io.ottla.broker.";

    /** The groups of the broker, from the top. The empty name stands for the package of {@code Ottla}. */
    private static final List<String> GROUPS = List.of(
            "cli",
            "cluster",
            "",
            "testing",
            "node",
            "console",
            "monitoring",
            "provision",
            "letters",
            "mirror",
            "status",
            "tier",
            "bin",
            "rest",
            "schemas",
            "plugins",
            "part",
            "config",
            "api",
            "coordinator",
            "control",
            "data",
            "peer",
            "security",
            "net",
            "refusal",
            "shard",
            "metrics",
            "text");

    /** The classes that keep their released names, each with the package that it belongs to. */
    private static final Map<String, String> RELEASED =
            Map.of("BrokerStartException", "config", "config.Settings", "", "config.SettingsBridge", "");

    @Test
    void aGroupUsesOnlyTheGroupsBelowIt() {
        classes()
                .that()
                .resideInAPackage(BROKER + ".")
                .should(new ArchCondition<>("use no higher group") {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        for (Dependency use : type.getDirectDependenciesFromSelf()) {
                            if (use.getTargetClass().getName().startsWith(BROKER)
                                    && rank(use.getTargetClass()) < rank(type)) {
                                events.add(SimpleConditionEvent.violated(use, use.getDescription()));
                            }
                        }
                    }
                })
                .check(ProductionClasses.ALL);
    }

    private static int rank(JavaClass type) {
        String home = homeOf(type) + ".";
        return IntStream.range(0, GROUPS.size())
                .filter(rank -> home.startsWith(GROUPS.get(rank) + "."))
                .findFirst()
                .orElseThrow(() -> new AssertionError(type.getName() + " belongs to no group"));
    }

    /** The package that a class belongs to, below that of the broker. */
    private static String homeOf(JavaClass type) {
        String name = type.getName().substring(BROKER.length()).replaceFirst("[$].*", "");
        return RELEASED.getOrDefault(name, name.substring(0, Math.max(0, name.lastIndexOf('.'))));
    }

    @Test
    void packagesOfTheBrokerHaveNoCycles() {
        slices().assignedFrom(packages()).should().beFreeOfCycles().check(ProductionClasses.ALL);
    }

    private static SliceAssignment packages() {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getName().startsWith(BROKER)
                        ? SliceIdentifier.of(BROKER + homeOf(type))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages of the broker";
            }
        };
    }

    /** Each library is used only by the packages that are made for it. Only plug-ins need Kafka's classes. */
    @ParameterizedTest
    @CsvSource({
        "io.netty.., io.ottla.broker.[net|peer|cli.certificate]..",
        "io.prometheus.., io.ottla.broker.monitoring.prometheus..",
        "io.netty.handler.codec.http.., io.ottla.broker.net.http",
        "com.google.protobuf.., io.ottla.broker.monitoring.telemetry",
        "org.snakeyaml.., io.ottla.broker.provision.format",
        "picocli.., io.ottla.broker.[text.option|cli]",
        "org.bouncycastle.., io.ottla.broker.[net.tls|cli.certificate]",
        "org.jose4j.., io.ottla.broker.security.oauth",
        "com.nimbusds.., io.ottla.broker.console.oidc",
        "org.apache.kafka.., io.ottla.bridge.kafka",
        "io.ottla.bridge.kafka.., io.ottla.bridge.kafka"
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

    /** Java's server has no limits on its connections and their memory. */
    @Test
    void noPortIsServedByTheHttpServerOfJava() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.sun.net.httpserver..")
                .check(ProductionClasses.ALL);
    }
}
