package io.ottla.compat.plugins;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** For tests: packs the {@link TeamPlugins}. */
final class TeamJar {
    /** Refuses the topics that begin with "no-go". A config provider makes that word. */
    static final Map<String, String> POLICY_FROM_VAULT = Map.of(
            "create.topic.policy.class.name",
            TeamPlugins.Topics.class.getName(),
            "create.topic.policy.prefix",
            "${vault:no:go}",
            "config.providers",
            "vault",
            "config.providers.vault.class",
            TeamPlugins.Vault.class.getName(),
            "config.providers.vault.param.glue",
            "-");

    private TeamJar() {}

    static Path write(Path folder) throws IOException {
        Path jar = Files.createDirectories(folder).resolve("team.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : TeamPlugins.class.getNestMembers()) {
                String file = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(file));
                try (InputStream in = type.getResourceAsStream("/" + file)) {
                    in.transferTo(out);
                }
            }
        }
        return jar;
    }
}
