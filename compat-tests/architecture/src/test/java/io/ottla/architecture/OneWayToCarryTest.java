package io.ottla.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.topic.RestoreField;
import io.ottla.broker.bin.undelete.Undelete;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Topics;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Mirrors and restores create topics and store offsets only by the {@link TargetWriter}, so that a mend reaches all. */
class OneWayToCarryTest {

    private static final String FEATURES = "io.ottla.broker.(mirror|tier|cli.backup|cli.mirror|cli.restore)\\..*";
    private static final String WRITER = TargetWriter.class.getName();

    private static Stream<String> callersOf(Class<?> owner, String methods) {
        return ProductionClasses.ALL.get(owner).getAccessesToSelf().stream()
                .filter(access -> access.getName().matches(methods))
                .map(access -> access.getOriginOwner().getName());
    }

    @Test
    void onlyTheWriterCreatesTopics() {
        // An undelete carries nothing to another cluster. Its topic keeps its brokers and their defaults.
        assertThat(callersOf(RestoreField.class, "requestFor"))
                .containsExactlyInAnyOrder(WRITER, Undelete.class.getName());
        assertThat(callersOf(Topics.class, "create.*"))
                .filteredOn(name -> name.matches(FEATURES))
                .containsExactly(WRITER);
    }

    @Test
    void onlyTheWriterStoresOffsets() {
        assertThat(callersOf(GroupOffsets.class, "store"))
                .filteredOn(name -> name.matches(FEATURES))
                .containsExactly(WRITER);
    }

    @Test
    void noFeatureBuildsSuchRequestsItself() {
        noClasses()
                .that()
                .haveNameMatching(FEATURES)
                .and()
                .doNotHaveFullyQualifiedName(WRITER)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(CreateTopics|OffsetCommit|AlterShareGroupOffsets)Request")
                .check(ProductionClasses.ALL);
    }

    @Test
    void restoresDoNotUseMirrors() {
        noClasses()
                .that()
                .resideInAnyPackage("io.ottla.broker.cli.backup..", "io.ottla.broker.cli.restore..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.ottla.broker..mirror..")
                        .and(resideOutsideOfPackage("io.ottla.broker.mirror.transfer..")))
                .check(ProductionClasses.ALL);
    }
}
