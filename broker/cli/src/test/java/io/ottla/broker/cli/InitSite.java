package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.init.EmptyData;
import io.ottla.broker.cli.profile.ProfileStore;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.TrialStart;
import io.ottla.broker.net.tls.OpenSsl;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.text.option.profile.Profiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** For tests: a folder in which an administrator runs {@code ottla init --out prod}. */
record InitSite(Path folder) {
    CommandRun run(String options) {
        return runAt(Instant.now(), options);
    }

    /** @param options separated by blanks. A tilde stands for the folder */
    CommandRun runAt(Instant now, String options) {
        String[] words = Stream.of(("init --out ~/prod " + options).split(" "))
                .map(word -> word.replace("~", folder.toString()))
                .toArray(String[]::new);
        return CommandRun.of((out, err) -> new InitProgram(profiles(), now, out, err), words);
    }

    CommandRun succeed(String options) {
        CommandRun run = run(options);
        assertThat(run.exitCode()).as("%s", run).isZero();
        return run;
    }

    /** Returns the message of a run that must fail and change no file. */
    String refusal(String options) throws IOException {
        Map<String, String> before = files();
        CommandRun run = run(options);
        assertThat(run.exitCode()).as("%s", run).isNotZero();
        assertThat(files()).isEqualTo(before);
        return run.err();
    }

    ProfileStore profiles() {
        return new ProfileStore(new Profiles(folder.resolve("config/profiles"), Map.of()));
    }

    Path path(String name) {
        return folder.resolve("prod").resolve(name);
    }

    /** The content of the cluster's files, by their relative paths. */
    Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(each -> each.startsWith(path("")) && Files.isRegularFile(each))
                    .toList()) {
                files.put(path("").relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    /** Moves a host's empty data as its first start does, and returns its settings with absolute paths. */
    Map<String, String> prepareNode(String host) throws Exception {
        Map<String, String> keys = new TreeMap<>(
                PropertiesFile.read(path(host + "/server.properties")).values());
        keys.replaceAll((key, value) -> value.replaceAll("^\\.\\./.*|\\w+\\.(pem|properties)", path(host) + "/$0"));
        EmptyData.moveIfNeeded(path(host), Path.of(keys.get("log.dirs")));
        return keys;
    }

    /** Checks a host's settings and certificate as a start does, and as OpenSSL's clients do. */
    void checkNode(String host) throws Exception {
        assertThat(TrialStart.ofFile(GivenKeys.of(prepareNode(host)), NodeConfigs.featureKeys()))
                .isEqualTo(new TrialStart(List.of(), List.of()));
        new OpenSsl(path(host))
                .run("openssl verify -purpose sslserver -CAfile ../ca.pem -untrusted node.pem "
                        + (host.matches("\\d.*") ? "-verify_ip " : "-verify_hostname ") + host + " node.pem");
    }
}
