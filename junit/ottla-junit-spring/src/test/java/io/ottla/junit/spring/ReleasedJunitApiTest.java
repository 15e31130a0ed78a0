package io.ottla.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.ClientProperties;
import io.ottla.junit.OttlaExtension;
import io.ottla.junit.OttlaTest;
import io.ottla.junit.SchemaRegistryUrl;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.PublicApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that tests which were compiled against both modules for JUnit still link. {@link #main} wrote
 * {@code api-1.0.0.txt} with the classes of that release. The file is never made anew.
 * The files of later releases have only the lines that they add.
 */
@Guarantee("stable-interfaces")
class ReleasedJunitApiTest {
    /** Writes the list of a release to the file that the argument names. Put that release's jars first on the class path. */
    public static void main(String[] arguments) throws IOException {
        List<Class<?>> called = List.of(
                OttlaTest.class,
                OttlaExtension.class,
                BootstrapServers.class,
                ClientProperties.class,
                SchemaRegistryUrl.class,
                EmbeddedOttla.class,
                OttlaEmbeddedKafkaBroker.class);
        new PublicApi(called, Set.of()).write(Path.of(arguments[0]));
    }

    @Test
    void eachReleasedSignatureStillExists() throws IOException, ClassNotFoundException {
        assertThat(PublicApi.missing(getClass(), "/release/api-1.0.0.txt")).isEmpty();
        assertThat(PublicApi.missing(getClass(), "/release/api-1.2.0.txt")).isEmpty();
    }
}
