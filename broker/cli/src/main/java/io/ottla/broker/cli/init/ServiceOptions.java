package io.ottla.broker.cli.init;

import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.FileText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The choices for the systemd unit of a node. {@code init} contacts no host, so by default it assumes that the hosts
 * have the same user and the same installation as this machine.
 *
 * @param user the user that runs the node
 * @param directory the node's directory on its host
 * @param launcher the script {@code bin/ottla} on the host
 */
public record ServiceOptions(Optional<String> user, Optional<String> directory, Optional<String> launcher) {
    public static final String FILE = "ottla.service";

    private static final String USER_KEY = "service.user";
    private static final String DIRECTORY_KEY = "service.dir";
    private static final String LAUNCHER_KEY = "service.launcher";
    private static final String USUAL_LAUNCHER = "/opt/ottla/bin/ottla";

    /** @throws SettingsException when a unit cannot have one of the values */
    public ServiceOptions {
        if (user.isPresent() && !isUser(user.get())) {
            throw new SettingsException(
                    "'" + user.get() + "' is not the name of a user; a name has letters, digits and any of '_.@-'");
        }
        for (String path : Stream.concat(directory.stream(), launcher.stream()).toList()) {
            if (!isPath(path)) {
                throw new SettingsException(
                        "systemd needs an absolute path without '..' and control characters, and not '" + path + "'");
            }
        }
    }

    private static boolean isUser(String name) {
        return name.matches("\\w[\\w.@-]*");
    }

    private static boolean isPath(String path) {
        return path.matches("/\\P{Cc}*") && !(path + "/").contains("/../");
    }

    /** Returns the choices of the cluster's first run. A folder of release 1.2.0 has none. */
    static ServiceOptions read(Path folder) throws IOException {
        Properties keys = new Properties();
        keys.load(new StringReader(FileText.read(folder.resolve(Roster.FILE))));
        return new ServiceOptions(
                Optional.ofNullable(keys.getProperty(USER_KEY)),
                Optional.ofNullable(keys.getProperty(DIRECTORY_KEY)),
                Optional.ofNullable(keys.getProperty(LAUNCHER_KEY)));
    }

    /** The lines for the file that {@link #read} reads. */
    String properties() {
        return line(USER_KEY, user) + line(DIRECTORY_KEY, directory) + line(LAUNCHER_KEY, launcher);
    }

    private static String line(String key, Optional<String> value) {
        return value.map(text -> key + "=" + CertificateFolder.escaped(Path.of(text)) + "\n")
                .orElse("");
    }

    /** Takes each missing choice from the defaults. */
    ServiceOptions or(ServiceOptions defaults) {
        return new ServiceOptions(
                user.or(defaults::user), directory.or(defaults::directory), launcher.or(defaults::launcher));
    }

    /** Makes the missing choices for a host whose directory is written to this place. */
    Unit forHost(String host, Path written) {
        String name = user.or(() -> Optional.of(System.getProperty("user.name")).filter(ServiceOptions::isUser))
                .orElse("ottla");
        // Nodes on loopback addresses share this machine, so each node runs where its directory is.
        Optional<String> inPlace =
                Optional.of(written.toString()).filter(path -> Templates.sharesAMachine(host) && isPath(path));
        return new Unit(
                name,
                directory.or(() -> inPlace).orElse((name.equals("root") ? "/" : "/home/") + name + "/ottla"),
                launcher.orElseGet(ServiceOptions::ownLauncher));
    }

    /** Prefers a link in the usual place to its target, whose name may have the version. */
    private static String ownLauncher() {
        String own = System.getProperty("ottla.launcher", USUAL_LAUNCHER);
        try {
            return !isPath(own) || Files.isSameFile(Path.of(own), Path.of(USUAL_LAUNCHER)) ? USUAL_LAUNCHER : own;
        } catch (IOException noUsualLauncher) {
            return own;
        }
    }

    /** The unit of one node. */
    public record Unit(String user, String directory, String launcher) {
        String content() {
            return """
                # Copy this file to /etc/systemd/system, and run: systemctl enable ottla && systemctl restart ottla
                [Unit]
                Description=Ottla, a message broker that speaks Apache Kafka's protocol
                Wants=network-online.target
                After=network-online.target

                [Service]
                Type=exec
                User=%s
                WorkingDirectory=%s
                ExecStart=%s start --config server.properties
                # A stop may take long, since other brokers first take over the partitions.
                TimeoutStopSec=180
                # Java exits with 143 if it is stopped during its start.
                SuccessExitStatus=143
                Restart=on-failure
                RestartSec=5
                # Exit code 2 means a wrong setting, which another start does not cure.
                RestartPreventExitStatus=2
                LimitNOFILE=100000
                NoNewPrivileges=yes

                [Install]
                WantedBy=multi-user.target
                """.formatted(user, workingDirectory(), command());
        }

        /** This setting knows no quotes. A slash keeps systemd from dropping a last blank or backslash. */
        private String workingDirectory() {
            return directory.replace("%", "%%").replaceFirst("[ \\\\]$", "$0/");
        }

        private String command() {
            if (launcher.matches("[\\w/.+-]+")) {
                return launcher;
            }
            String quoted = '"' + launcher.replaceAll("[%$]", "$0$0").replaceAll("[\"\\\\]", "\\\\$0") + '"';
            // systemd takes quotes, backslashes and escaped dollar signs only in arguments.
            return launcher.matches(".*[\"'\\\\$].*") ? "/bin/sh " + quoted : quoted;
        }
    }
}
