package io.ottla.broker.cli.report;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.KafkaVariables;
import io.ottla.broker.config.PropertiesFile;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts about the node on this machine, which need not run: its settings, metrics and log.
 *
 * @param installation the folder that has {@code bin} and {@code lib}
 * @param variables the environment of the process
 */
public record LocalParts(Path installation, Map<String, String> variables) {
    private static final String METRICS_LISTENER = "ottla.metrics.listener";
    private static final Path DEBIAN_INSTALLATION = Path.of("/usr/lib/ottla");
    private static final String DEBIAN_LOG_FOLDER = "/var/log/ottla";

    public static LocalParts ofThisProcess() {
        URL jar = LocalParts.class.getProtectionDomain().getCodeSource().getLocation();
        return new LocalParts(
                Path.of(URI.create(jar.toString())).resolve("../..").normalize(), System.getenv());
    }

    /**
     * Adds the node's settings, and returns them. Config providers are not asked.
     *
     * @param given empty for the file that {@code ottla check} would read
     */
    public Map<String, String> addSettings(Archive archive, Optional<Path> given, Censor censor)
            throws IOException, InterruptedException {
        Map<String, String> settings = new HashMap<>();
        archive.add("node/settings.txt", () -> {
            Optional<Path> file = given.or(this::usualSettings);
            settings.putAll(KafkaVariables.read(variables).values());
            file.ifPresent(path -> PropertiesFile.read(path).values().forEach(settings::putIfAbsent));
            if (settings.isEmpty()) {
                throw new IOException("found no settings; on a node, name its server.properties by --config");
            }
            List<String> lines = new ArrayList<>(SettingLines.of(settings));
            lines.addFirst("# From " + file.map(path -> path + " and ").orElse("") + "the variables of this command");
            return lines;
        });
        censor.learn(settings);
        return settings;
    }

    private Optional<Path> usualSettings() {
        String files = variables.getOrDefault("OTTLA_CONFIG", installation + "/config/server.properties");
        return Stream.of(files.split(":"))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** @param given empty for the listener in the node's settings */
    public void addMetrics(Archive archive, List<Endpoint> given, Map<String, String> settings)
            throws IOException, InterruptedException {
        for (Endpoint listener : given.stream().distinct().toList()) {
            String host = listener.host().replaceAll("[^\\w.-]", "_");
            archive.add("metrics/" + host + "-" + listener.port() + ".txt", () -> MetricsPage.at(listener));
        }
        if (given.isEmpty()) {
            archive.add("node/metrics.txt", () -> MetricsPage.at(ownListener(settings)));
        }
    }

    private static Endpoint ownListener(Map<String, String> settings) throws IOException {
        return Endpoint.parse(settings.getOrDefault(METRICS_LISTENER, "").strip())
                .orElseThrow(() -> new IOException("found no " + METRICS_LISTENER + "; name one by --metrics"));
    }

    /** @param given empty for the log of {@code kafka-server-start.sh}, or else that of the service */
    public void addLog(Archive archive, Optional<Path> given, Censor censor) throws IOException, InterruptedException {
        archive.add("node/log.txt", () -> LogFilter.create(censor).apply(log(given)));
    }

    private List<String> log(Optional<Path> given) throws IOException {
        boolean isPackage = installation.equals(DEBIAN_INSTALLATION);
        String usualFolder = isPackage ? DEBIAN_LOG_FOLDER : installation + "/logs";
        Path usual = Path.of(variables.getOrDefault("LOG_DIR", usualFolder), "server.log");
        if (given.isPresent() || Files.exists(usual)) {
            Path file = given.orElse(usual);
            return RecentLog.inFile(Files.isDirectory(file) ? file.resolve(usual.getFileName()) : file);
        }
        if (isPackage) {
            return RecentLog.inJournal();
        }
        throw new IOException("there is no " + usual + "; on a node, name its log by --log");
    }
}
