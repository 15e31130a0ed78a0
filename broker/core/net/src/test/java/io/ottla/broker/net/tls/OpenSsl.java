package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** For tests: makes keys and certificates in a folder, as operators do. */
public record OpenSsl(Path folder) {
    static final String BOTH_ROLES = "extendedKeyUsage=serverAuth,clientAuth";
    static final String NEW_KEY = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256";

    /** Runs a line of the shell in the folder. */
    public void run(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
    }

    /** Makes {@code NAME.key} and {@code NAME.pem}. */
    void authority(String name) throws IOException, InterruptedException {
        run(NEW_KEY + " -nodes -subj /CN=NAME -keyout NAME.key -out NAME.pem".replace("NAME", name));
    }

    /** Makes {@code tls.key} and {@code tls.crt} for localhost, and {@code node.pem} with both. */
    void issue(String authority, String extension) throws IOException, InterruptedException {
        run(NEW_KEY + " -nodes -subj /CN=localhost -keyout tls.key -out tls.crt -CA " + authority + ".pem -CAkey "
                + authority + ".key -addext '" + extension + "' && cat tls.key tls.crt > node.pem");
    }

    String path(String file) {
        return folder.resolve(file).toString();
    }
}
