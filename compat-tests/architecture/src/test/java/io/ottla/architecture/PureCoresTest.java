package io.ottla.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Checks that the core packages are pure: time, random numbers and files are passed in. Each core has one owner thread,
 * so it needs no locks.
 */
class PureCoresTest {
    private static final DescribedPredicate<JavaClass> CORES = resideInAnyPackage(
                    "io.ottla.wire..",
                    "io.ottla.storage..",
                    "io.ottla.controller..",
                    "io.ottla.broker.coordinator..",
                    "io.ottla.broker.data.replica..",
                    "io.ottla.broker.data.share.flight..",
                    "io.ottla.broker.net.dispatch.quota..",
                    "io.ottla.broker.data.wait..",
                    "io.ottla.broker.provision.plan..",
                    "io.ottla.broker.data.fetchsession..")
            .and(DescribedPredicate.not(resideInAnyPackage(
                    "io.ottla.storage.disk..", "io.ottla.controller.driver..", "io.ottla.wire.codegen..")));

    private static final Set<String> CLOCKS = Set.of(
            "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime",
            "java.time.Instant.now",
            "java.time.LocalDateTime.now",
            "java.time.Clock.systemUTC");

    private static final Set<String> RANDOM_METHODS =
            Set.of("java.lang.Math.random", "java.util.UUID.randomUUID", "java.util.random.RandomGenerator.getDefault");

    private static final Set<String> RANDOM_CLASSES = Set.of(
            "java.util.Random",
            "java.util.SplittableRandom",
            "java.util.concurrent.ThreadLocalRandom",
            "java.security.SecureRandom");

    private static DescribedPredicate<JavaAccess<?>> oneOf(Set<String> names, Set<String> owners) {
        return describe("to " + names + " or " + owners, access -> {
            AccessTarget target = access.getTarget();
            String owner = target.getOwner().getName();
            return names.contains(owner + "." + target.getName()) || owners.contains(owner);
        });
    }

    @Test
    void coresReadNoClock() {
        noClasses()
                .that(CORES)
                .should()
                .accessTargetWhere(oneOf(CLOCKS, Set.of()))
                .check(ProductionClasses.ALL);
    }

    @Test
    void coresDrawNoRandomNumbers() {
        noClasses()
                .that(CORES)
                .should()
                .accessTargetWhere(oneOf(RANDOM_METHODS, RANDOM_CLASSES))
                .check(ProductionClasses.ALL);
    }

    @Test
    void coresStartNoThreads() {
        noClasses()
                .that(CORES)
                .should()
                .accessTargetWhere(oneOf(
                        Set.of("java.lang.Thread.<init>", "java.lang.Thread.start", "java.lang.Thread.sleep"),
                        Set.of("java.util.concurrent.Executors", "java.util.Timer")))
                .check(ProductionClasses.ALL);
    }

    @Test
    void coresOpenNoSocketsOrFiles() {
        noClasses()
                .that(CORES)
                .should()
                .dependOnClassesThat(resideInAPackage("java.net..")
                        .and(DescribedPredicate.not(
                                describe("URI", type -> type.getSimpleName().equals("URI")))))
                .orShould()
                .accessTargetWhere(oneOf(
                        Set.of(),
                        Set.of(
                                "java.nio.file.Files",
                                "java.io.File",
                                "java.io.FileInputStream",
                                "java.io.FileOutputStream",
                                "java.io.RandomAccessFile",
                                "java.nio.channels.FileChannel")))
                .check(ProductionClasses.ALL);
    }

    /** No class uses locks. Only the threads of shards and of the controller sleep by LockSupport. */
    @Test
    void noClassUsesLocks() {
        noMethods()
                .that()
                .areDeclaredInClassesThat()
                .resideInAPackage("io.ottla..")
                .should()
                .haveModifier(JavaModifier.SYNCHRONIZED)
                .check(ProductionClasses.ALL);
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("java.util.concurrent.locks..")
                        .and(DescribedPredicate.not(describe(
                                "LockSupport", type -> type.getSimpleName().equals("LockSupport")))))
                .check(ProductionClasses.ALL);
        noClasses()
                .that()
                .resideOutsideOfPackages("io.ottla.broker.shard..", "io.ottla.controller.driver..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.concurrent.locks.LockSupport")
                .check(ProductionClasses.ALL);
    }
}
