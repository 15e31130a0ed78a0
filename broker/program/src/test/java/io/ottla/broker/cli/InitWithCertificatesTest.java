package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.tls.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ottla init} takes a company's certificates as its authority delivers them. */
@Tag("long")
class InitWithCertificatesTest {
    private static final String GIVEN = " --certificates ~/in";
    private static final String CREATE = "--hosts localhost" + GIVEN;
    private static final String PASSWORD = " --password-file ~/password";

    private static final String FUNCTIONS = """
        set -e
        authority() { n=$1; shift; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \\
          -days 90 -subj /CN=$n -keyout $n.key -out $n.crt "$@"; }
        issue() { n=$1; shift; openssl req -x509 -key tls.key -subj /CN=kafka -CA mid.crt -CAkey mid.key -out tls.crt \\
          -addext basicConstraints=CA:FALSE -addext "subjectAltName=DNS:$n" "$@"; }
        store() { cat mid.crt root.crt > chain; openssl pkcs12 -export -in tls.crt -inkey tls.key -certfile chain \\
          -out ../store.pfx "$@"; rm ./*; mv ../store.pfx .; }
        """;

    @TempDir
    private static Path company;

    private InitSite site;

    @BeforeAll
    static void issue() throws Exception {
        new OpenSsl(company)
                .run(FUNCTIONS + "authority root; authority mid -CA root.crt -CAkey root.key;"
                        + " openssl genrsa -out tls.key 2048; issue localhost");
    }

    @BeforeEach
    void deliver(@TempDir Path folder) throws Exception {
        site = new InitSite(folder);
        Files.writeString(folder.resolve("password"), "\uFEFFsesame\r\n");
        new OpenSsl(folder).run("cp -R '" + company + "' in");
    }

    private void change(String script) throws Exception {
        new OpenSsl(site.folder().resolve("in")).run(FUNCTIONS + script);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo notes > README; : > empty; openssl req -new -key tls.key -subj /CN=x -out tls.csr",
                "cat root.key root.crt tls.crt tls.key mid.crt | sed 's/$/\\r/' > all; rm *.*",
                "iconv -t UTF-16 tls.crt > wide; rm tls.crt",
                "openssl rsa -traditional -aes256 -passout pass:sesame -in tls.key -out key; rm tls.key",
                "openssl pkcs8 -topk8 -passout pass:sesame -in tls.key -out key; rm tls.key",
                "openssl ecparam -genkey -name secp384r1 -out tls.key; issue LOCALHOST -addext extendedKeyUsage=serverAuth",
                "openssl x509 -in tls.crt -outform DER -out a; openssl pkcs8 -topk8 -nocrypt -in tls.key -outform DER -out b; rm tls.*",
                "cat *.crt > chain; openssl crl2pkcs7 -nocrl -certfile chain -outform DER -out all.p7b; rm *.crt chain",
                "store -passout pass:sesame",
                "store -passout pass:sesame -keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1",
                "mkdir host; mv tls.* host; authority other; openssl pkey -in root.key -aes256 -passout pass:other -out locked"
            })
    void eachFormGivesTheNodeOnlyItsKeyAndChain(String script) throws Exception {
        change(script);
        site.succeed(CREATE + PASSWORD);
        site.checkNode("localhost");
        assertThat(site.files().toString()).containsOnlyOnce("BEGIN PRIVATE KEY");
        assertThat(site.path("ca.pem")).hasSameTextualContentAs(company.resolve("root.crt"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        issue other.example                                 | there are some for other.example
        rm tls.key                                          | its private key is in none
        rm mid.crt                                          | CN=mid is missing
        rm root.crt                                         | CN=root is missing
        authority root                                      | wrong signature
        issue localhost -addext extendedKeyUsage=clientAuth | TLS server
        authority tls -addext subjectAltName=DNS:localhost  | goes to no node
        store -passout pass:other                           | --password-file is wrong
        store -passout pass:sesame; truncate -s 900 *.pfx   | damaged
        truncate -s 300 tls.crt                             | tls.crt
        rm -r ../in                                         | does not exist
        """)
    void aFlawIsNamedBeforeAnythingIsWritten(String script, String message) throws Exception {
        change(script);
        assertThat(site.refusal(CREATE + PASSWORD)).contains(message).doesNotContain("sesame");
    }

    @Test
    void eachCertificateOfTheChainMustBeValidNow() throws Exception {
        assertThat(onDay(-1).err()).contains("it is valid only from");
        assertThat(onDay(31).err()).contains("it expired at");
        change("cp tls.crt old.crt; issue localhost -days 200");
        assertThat(onDay(91).err()).contains("its authority CN=mid expired at");

        CommandRun run = onDay(0);
        assertThat(run.out()).contains("tls.crt");
        assertThat(run.err()).contains("before its certificate");
    }

    private CommandRun onDay(int day) {
        return site.runAt(Instant.now().plus(Duration.ofDays(day)), CREATE);
    }

    @Test
    void aTrustStoreInJksMayHaveAnotherPassword() throws Exception {
        String keytool = "'" + Path.of(System.getProperty("java.home"), "bin", "keytool") + "' -noprompt ";
        change("issue alias,IP:127.0.0.1; "
                + keytool + "-importcert -file root.crt -keystore ../trust.jks -storetype JKS -storepass changeit;"
                + " : > root.crt; store -passout pass:sesame; "
                + keytool + "-importkeystore -srckeystore store.pfx -srcstorepass sesame -destkeystore key.jks"
                + " -deststoretype JKS -deststorepass sesame; rm store.pfx; mv ../trust.jks .");

        assertThat(site.refusal("--hosts 127.0.0.1" + GIVEN)).contains("key.jks: it is encrypted");
        site.succeed("--hosts 127.0.0.1" + GIVEN + PASSWORD);

        site.checkNode("127.0.0.1");
    }

    @Test
    void aWildcardCoversOneLabel() throws Exception {
        change("issue '*.kafka.example'; store -passout pass:");
        site.succeed("--hosts one.kafka.example" + GIVEN);
        site.succeed("--add two.kafka.example" + GIVEN);
        assertThat(site.refusal("--add a.b.kafka.example" + GIVEN)).contains("none has this host");
    }

    @Test
    void aRenewalNeedsANewCertificateThatTheClusterTrusts() throws Exception {
        change("issue localhost,DNS:alias");
        site.succeed(CREATE);
        assertThat(site.refusal("--renew")).contains("give --certificates");
        assertThat(site.refusal("--renew" + GIVEN)).contains("already");
        change("authority next; authority mid -CA next.crt -CAkey next.key; issue localhost");
        assertThat(site.refusal("--renew" + GIVEN)).contains("does not trust CN=next");

        change("cat next.crt >> ../prod/ca.pem");
        assertThat(site.succeed("--renew" + GIVEN).err()).contains("lacks alias");
        site.checkNode("localhost");
    }
}
