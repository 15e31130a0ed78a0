package io.ottla.compat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Gives test classes a running broker of each selected kind. Each broker is started at first use, and shared by all
 * classes. JUnit closes the brokers when all tests have run.
 */
final class SelectedTargets implements ArgumentsProvider {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(SelectedTargets.class);

    /** The kinds that the system property {@code compat.targets} lists; all kinds if it is not set. */
    static Stream<TargetKind> kinds() {
        String chosen = System.getProperty("compat.targets", "ottla,reference");
        return Arrays.stream(chosen.split(",", -1))
                .map(name -> TargetKind.valueOf(name.strip().toUpperCase(Locale.ROOT)));
    }

    @Override
    public Stream<? extends Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
        ExtensionContext.Store store = context.getRoot().getStore(NAMESPACE);
        return kinds().map(kind -> {
            Target target = store.computeIfAbsent(kind, SelectedTargets::startShared, Target.class);
            return Arguments.of(Named.of(kind.name().toLowerCase(Locale.ROOT), target));
        });
    }

    private static Target startShared(TargetKind kind) {
        try {
            Path folder = TestFolders.forFixture("ottla-compat-" + kind.name().toLowerCase(Locale.ROOT));
            Target target = kind.create(TargetSettings.in(folder)
                    .withQuickGroups()
                    .with("share.coordinator.state.topic.replication.factor", "1")
                    .with("share.coordinator.state.topic.min.isr", "1")
                    .with("share.coordinator.state.topic.num.partitions", "1"));
            target.start();
            return target;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
