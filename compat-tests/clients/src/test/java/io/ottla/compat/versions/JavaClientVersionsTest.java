package io.ottla.compat.versions;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.SecureTarget;
import io.ottla.compat.SecureTarget.Access;
import io.ottla.compat.matrix.MatrixCase;
import io.ottla.testkit.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tries each feature of the Java client with all downloaded versions that have the feature. */
class JavaClientVersionsTest extends OnBothTargets {
    private static final String SUITE = "java";
    private static final String CLIENT = "kafka-clients";
    private static final Duration AT_MOST = Duration.ofSeconds(60);

    @TestFactory
    Stream<DynamicContainer> features(SecureTarget secure) {
        List<JavaClient> clients = JavaClient.all();
        // Drivers list the features. A driver is test code that needs a minimum version of the client. Only the newest
        // client can load all drivers.
        List<ClientFeature> known = clients.getLast().loader().features();
        List<JavaClient> tried = Tier.current() == Tier.LONG
                ? clients
                : List.of(clients.getFirst(), clients.get(clients.size() / 2), clients.getLast());
        return clients.stream()
                .map(client -> dynamicContainer(
                        client.version().toString(),
                        tried.contains(client) ? cases(client, known, secure) : leftOut(client, known)));
    }

    private Stream<DynamicTest> leftOut(JavaClient client, List<ClientFeature> known) {
        String version = client.version().toString();
        return known.stream()
                .map(ClientFeature::name)
                .distinct()
                .map(name -> dynamicTest(
                        name,
                        () -> MatrixCase.skip(SUITE, CLIENT, version, name, target.kind(), "left to a long run")));
    }

    private Stream<DynamicTest> cases(JavaClient client, List<ClientFeature> known, SecureTarget secure) {
        List<ClientFeature> here = client.loader().features();
        return known.stream().map(ClientFeature::name).distinct().map(name -> {
            Optional<ClientFeature> feature = here.stream()
                    .filter(each -> each.name().equals(name) && each.isIn(client.version()))
                    .findFirst();
            return dynamicTest(name, () -> {
                if (feature.isPresent()) {
                    check(client, feature.get(), secure);
                } else {
                    skip(client, name, known);
                }
            });
        });
    }

    private void check(JavaClient client, ClientFeature feature, SecureTarget secure) throws Exception {
        String version = client.version().toString();
        FeatureRun run = run(feature, uniqueTopic("java-" + version), secure);
        MatrixCase.check(
                SUITE,
                CLIENT,
                version,
                feature.name(),
                target.kind(),
                () -> assertTimeoutPreemptively(AT_MOST, () -> client.loader().run(feature.steps(), run)));
    }

    /** Features that secure the connection have a broker of their own. */
    private FeatureRun run(ClientFeature feature, String name, SecureTarget secure) throws IOException {
        for (Access access : Access.values()) {
            if (access.feature().equals(feature.name())) {
                return new FeatureRun(secure.bootstrap(access), access.topic(name), secure.clientSettings(access));
            }
        }
        return new FeatureRun(target.bootstrap(), name, Map.of());
    }

    private void skip(JavaClient client, String feature, List<ClientFeature> known) {
        Optional<ClientVersion> since = known.stream()
                .filter(each -> each.name().equals(feature))
                .map(ClientFeature::since)
                .min(ClientVersion::compareTo)
                .filter(first -> client.version().compareTo(first) < 0);
        String why = since.map(first -> "tried since " + first).orElse("no longer in the client");
        MatrixCase.skip(SUITE, CLIENT, client.version().toString(), feature, target.kind(), why);
    }
}
