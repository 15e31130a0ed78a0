package io.ottla.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.ottla.testkit.Checkout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Checks the picture in {@code docs/architecture.md}: the core names no feature, and features keep apart. */
class FeaturesTest {
    private static final List<String> FEATURES = List.of(
            "bin",
            "console",
            "letters",
            "mirror",
            "monitoring",
            "plugins",
            "provision",
            "rest",
            "schemas",
            "status",
            "tier");

    /** The picture's arrows between features. */
    private static final Map<String, Set<String>> MAY_USE = Map.of(
            "console", Set.of("bin", "letters", "mirror", "provision", "schemas", "status", "tier"),
            "rest", Set.of("schemas"),
            "monitoring", Set.of("status"));

    private static final DescribedPredicate<JavaClass> ANY_FEATURE =
            inFeatures(FEATURES.stream()).or(resideInAnyPackage("io.ottla.registry..", "io.ottla.bridge.."));

    private static DescribedPredicate<JavaClass> inFeatures(Stream<String> names) {
        return resideInAnyPackage(
                names.map(name -> "io.ottla.broker." + name + "..").toArray(String[]::new));
    }

    private static List<String> foldersIn(String folder) {
        return List.of(Checkout.root().resolve(folder).toFile().list());
    }

    @Test
    void eachFeatureIsChecked() {
        assertThat(foldersIn("broker/features")).containsExactlyInAnyOrderElementsOf(FEATURES);
    }

    @Test
    void theCoreNamesNoFeature() {
        DescribedPredicate<JavaClass> core = resideInAnyPackage(
                        "io.ottla.wire..", "io.ottla.storage..", "io.ottla.controller..")
                .or(resideInAnyPackage(foldersIn("broker/core").stream()
                        .map(name -> "io.ottla.broker." + name + "..")
                        .toArray(String[]::new)));

        noClasses().that(core).should().dependOnClassesThat(ANY_FEATURE).check(ProductionClasses.ALL);
    }

    @Test
    void theNodeNamesFeaturesOnlyInItsList() {
        noClasses()
                .that(resideInAPackage("io.ottla.broker.node.."))
                .and()
                .doNotHaveFullyQualifiedName("io.ottla.broker.node.Features")
                .should()
                .dependOnClassesThat(ANY_FEATURE)
                .check(ProductionClasses.ALL);
    }

    @ParameterizedTest
    @FieldSource("FEATURES")
    void aFeatureNamesOnlyTheFeaturesThatItsArrowsPointTo(String feature) {
        Set<String> allowed = MAY_USE.getOrDefault(feature, Set.of());
        Stream<String> others = FEATURES.stream().filter(other -> !other.equals(feature) && !allowed.contains(other));

        noClasses()
                .that(inFeatures(Stream.of(feature)))
                .should()
                .dependOnClassesThat(inFeatures(others))
                .check(ProductionClasses.ALL);
    }
}
