package io.ottla.bench.compare;

import io.ottla.bench.startup.Launcher;
import io.ottla.compat.Installation;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A broker that is measured: its kind, and the installation that it runs from. */
sealed interface Contestant {
    /** Kafka, or the Ottla under test. */
    static Contestant of(TargetKind kind) {
        return switch (kind) {
            case REFERENCE -> new Kafka();
            case OTTLA -> new Ottla(Role.OTTLA, Installation.ottlaHome());
        };
    }

    /** @param folder an unpacked distribution of Ottla, or a checkout that is built */
    static Contestant former(Path folder) {
        return installed(Role.FORMER, folder);
    }

    static Contestant installed(Role role, Path folder) {
        return Stream.of(folder, folder.resolve("broker/target/ottla"))
                .filter(home -> Files.isDirectory(home.resolve("lib")))
                .map(home -> new Ottla(role, home.toAbsolutePath()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        folder + " is neither an installation of Ottla nor a checkout that is built"));
    }

    Role role();

    TargetKind kind();

    /** Does the work that is due once after an installation, so that no measurement includes it. */
    void prepare() throws IOException;

    /** Makes a broker, without starting it. */
    Target create(TargetSettings settings);

    record Kafka() implements Contestant {
        @Override
        public Role role() {
            return Role.REFERENCE;
        }

        @Override
        public TargetKind kind() {
            return TargetKind.REFERENCE;
        }

        @Override
        public void prepare() {
            // Kafka's own scripts use no class archive.
        }

        @Override
        public Target create(TargetSettings settings) {
            return kind().create(settings);
        }
    }

    /** @param home the unpacked distribution */
    record Ottla(Role role, Path home) implements Contestant {
        @Override
        public TargetKind kind() {
            return TargetKind.OTTLA;
        }

        @Override
        public void prepare() throws IOException {
            new Launcher(home).prepare();
        }

        @Override
        public Target create(TargetSettings settings) {
            return new OttlaProcess(settings, home, List.of());
        }
    }

    /** A broker whose nodes see these cores. */
    record Seeing(Contestant broker, Cores cores) implements Contestant {
        @Override
        public Role role() {
            return broker.role();
        }

        @Override
        public TargetKind kind() {
            return broker.kind();
        }

        @Override
        public void prepare() throws IOException {
            broker.prepare();
        }

        @Override
        public Target create(TargetSettings settings) {
            return broker.create(cores.shownTo(settings));
        }
    }
}
