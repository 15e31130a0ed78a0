package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.tls.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;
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
        p7b() { cat *.crt > chain; rm *.crt; openssl crl2pkcs7 -nocrl -certfile chain "$@"; rm chain; }
        der() { openssl x509 -in $1.crt -outform DER; }
        json() { printf '"%s": "' $1; sed 's/$/\\\\n/' | tr -d '\\n'; echo '",'; }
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

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        certnew.p7b of AD CS        => p7b | sed 's/PKCS7/CERTIFICATE/; s/$/\\r/' > certnew.p7b
        PKCS 7 with a long label    => p7b | sed 's/PKCS7/PKCS #7 SIGNED DATA/' > chain.p7b
        PKCS 7 as CMS               => p7b | sed 's/PKCS7/CMS/' > chain.p7b
        bare PKCS 7, as from EST    => p7b | grep -v -e ----- > cacerts
        trust settings of OpenSSL   => openssl x509 -in root.crt -addtrust serverAuth -out trusted; rm root.crt
        certutil -encode of a PFX   => store -passout pass:sesame; \
            (echo -----BEGIN CERTIFICATE-----; base64 store.pfx; echo -----END CERTIFICATE-----) > pfx; rm store.pfx
        Base64 of an open PFX       => store -passout pass:; base64 -w0 store.pfx > secret; rm store.pfx
        bag attributes              => store -passout pass:x -name 'A-B: c'; \
            openssl pkcs12 -in store.pfx -passin pass:x -passout pass:sesame -out all; rm store.pfx
        JSON with escapes           => (for f in *.crt tls.key; do json $f < $f; done) | sed 's,/,\\\\/,g; s,+,\\\\u002B,g' > all; rm *.*
        Vault with format=der       => (for n in tls mid root; do der $n | base64 -w0 | json $n; done; \
            openssl rsa -in tls.key -traditional -outform DER | base64 -w0 | json private_key) > all; rm *.*
        a Secret of cert-manager    => (echo data:; for f in *.crt tls.key; do echo "  $f: $(base64 -w0 $f)"; done) > all; rm *.*
        a SEC1 key in DER           => openssl ecparam -genkey -name prime256v1 -out tls.key; issue localhost; \
            openssl ec -in tls.key -outform DER -out key; rm tls.key
        an encrypted key in DER     => openssl pkcs8 -topk8 -passout pass:sesame -in tls.key -outform DER -out key; rm tls.key
        a ZIP archive               => python3 -m zipfile -c certificates.zip *.crt; rm *.crt
        RSASSA-PSS signatures       => openssl genrsa -out mid.key 2048; \
            openssl req -x509 -key mid.key -subj /CN=mid -CA root.crt -CAkey root.key -out mid.crt; \
            issue localhost -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32
        """)
    void theDeliveryOfACompanysAuthorityIsRead(String name, String script) throws Exception {
        change(script);
        site.succeed(CREATE + PASSWORD);
        site.checkNode("localhost");
        assertThat(site.path("ca.pem")).as(name).hasSameTextualContentAs(company.resolve("root.crt"));
    }

    /** When the root of AD CS gets a new key, the new key certifies the former key under the same name. */
    @Test
    void aCrossCertificateIsNoRoot() throws Exception {
        change("mv root.key own.key; authority root;"
                + " openssl req -x509 -key own.key -subj /CN=root -CA root.crt -CAkey root.key -out cross.crt");
        site.succeed(CREATE);
        site.checkNode("localhost");
    }

    /** Let's Encrypt and other public authorities deliver the chain without its root. */
    @Test
    void aMissingRootComesFromTheTrustStoreOfJava() throws Exception {
        change("'" + Path.of(System.getProperty("java.home"), "bin", "keytool") + "' -noprompt -importcert"
                + " -file root.crt -keystore ../cacerts -storetype JKS -storepass changeit; rm root.*");
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty(
                "javax.net.ssl.trustStore", site.folder().resolve("cacerts").toString());
        try {
            site.succeed(CREATE);
        } finally {
            System.setProperties(before);
        }
        assertThat(site.path("ca.pem")).hasSameTextualContentAs(company.resolve("root.crt"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "store -passout pass:sesame -keypbe NONE",
                "store -passout pass:sesame -keypbe camellia-256-cbc",
                "store -passout pass:sesame -certpbe camellia-256-cbc",
                "openssl pkcs12 -export -nokeys -in root.crt -out \"it's.p12\" -passout pass:sesame; rm root.crt"
            })
    void theAdviceForARareStoreGivesAFileThatWorks(String script) throws Exception {
        change(script);
        String message = site.refusal(CREATE + PASSWORD);
        assertThat(message).contains("by: openssl pkcs12");

        change(message.substring(message.indexOf("openssl pkcs12")).strip() + " -passin pass:sesame");
        site.succeed(CREATE + PASSWORD);
        site.checkNode("localhost");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        issue localhost -addext extendedKeyUsage=serverAuth -days 826     | more than 825 days
        issue localhost                                                   | lacks the extendedKeyUsage serverAuth
        issue localhost -addext extendedKeyUsage=serverAuth -sha1         | SHA-1
        openssl genrsa -out tls.key 1024; issue localhost                 | fewer than 2048 bits
        """)
    void aCertificateThatApplesSystemsRefuseWorksWithAWarning(String script, String cause) throws Exception {
        change(script);
        assertThat(site.succeed(CREATE).err()).contains("macOS and iOS", cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        der tls > ../a; head -c 300 ../a > tls.crt                | no key or certificate in
        issue localhost -addext 1.2.3.4=critical,ASN1:NULL  | critical extension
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
