package io.ottla.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a module's folder has the name of its package: {@code broker/core/net} holds {@code io.ottla.broker.net}. */
class FoldersTest {
    private static final Path BROKER = Checkout.root().resolve("broker");

    /** The manual shows this class in the package of {@code Ottla}, but the core and the features throw it. */
    private static final Set<String> ELSEWHERE = Set.of("io/ottla/broker/BrokerStartException.java");

    static List<Path> modules() throws IOException {
        try (Stream<Path> core = Files.list(BROKER.resolve("core"));
                Stream<Path> features = Files.list(BROKER.resolve("features"))) {
            return Stream.concat(Stream.concat(core, features), Stream.of(BROKER.resolve("node")))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("modules")
    void aModuleHoldsOnlyThePackageOfItsName(Path module) throws IOException {
        Path sources = module.resolve("src/main/java");
        Path own = Path.of("io/ottla/broker").resolve(module.getFileName());

        try (Stream<Path> files = Files.walk(sources)) {
            assertThat(files.filter(Files::isRegularFile).map(sources::relativize))
                    .isNotEmpty()
                    .allMatch(file -> file.startsWith(own) || ELSEWHERE.stream().anyMatch(file::endsWith));
        }
    }
}
