package io.ottla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ottla.storage.object.ObjectStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests for objects and for credentials take the right way, and a failure names it. */
class RouteCases {
    private static final int PORT = 3128;
    private static final String ADDRESS = "127.0.0.1:" + PORT;
    private static final Map<String, String> NO_KEYS = Map.of(S3Settings.ACCESS_KEY, "", S3Settings.SECRET_KEY, "");

    /** The heads of the requests that the server has got. It stands for a proxy, a store or STS. */
    private final List<String> heads = new CopyOnWriteArrayList<>();

    private final Map<String, String> variables = new HashMap<>();
    private volatile UnaryOperator<String> answers = head -> answer("403 Forbidden", "");
    private ServerSocket server;
    private Thread serving;

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(PORT, 0, InetAddress.getLoopbackAddress());
        serving = Thread.ofPlatform().start(this::serve);
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
        serving.join();
        System.getProperties().keySet().removeIf(name -> name.toString().matches("(https?|aws)\\..*"));
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                String head = lines.lines().takeWhile(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
                heads.add(head);
                client.getOutputStream().write(answers.apply(head).getBytes(UTF_8));
                client.shutdownOutput();
                lines.transferTo(Writer.nullWriter());
            } catch (IOException closed) {
                // The test or the client has ended.
            }
        }
    }

    private static String answer(String statusAndHeaders, String body) {
        return "HTTP/1.1 " + statusAndHeaders + "\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body;
    }

    private String failure(Map<String, String> changes) {
        try (ObjectStore store = Stores.open(changes, variables)) {
            return assertThatIOException()
                    .isThrownBy(() -> store.list(""))
                    .actual()
                    .getMessage();
        }
    }

    private String failureAt(String endpoint) {
        return failure(Map.of(S3Settings.ENDPOINT, endpoint));
    }

    @ParameterizedTest
    @CsvSource({
        "https, HTTPS_PROXY, CONNECT store.ns.svc:443",
        "https, https_proxy, CONNECT store.ns.svc:443",
        "http, HTTP_PROXY, GET http://store.ns.svc"
    })
    void theSchemeChoosesTheProxy(String scheme, String variable, String request) {
        variables.putAll(Map.of("HTTP_PROXY", "127.0.0.1:1", "HTTPS_PROXY", "127.0.0.1:1"));
        variables.put(variable, "http://" + ADDRESS);

        assertThat(failureAt(scheme + "://store.ns.svc"))
                .contains("add its host to NO_PROXY", "the proxy " + ADDRESS + " of " + variable)
                .doesNotContain(S3Settings.PATH_STYLE);
        assertThat(heads.getFirst()).startsWith(request);
    }

    @Test
    void javasPropertiesComeFirst() {
        variables.put("HTTPS_PROXY", "127.0.0.1:1");
        System.setProperty("https.proxyHost", "127.0.0.1");
        System.setProperty("https.proxyPort", Integer.toString(PORT));

        assertThat(failureAt("https://store.ns.svc")).contains(ADDRESS + " of https.proxyHost");
        assertThat(heads).isNotEmpty();
    }

    @Test
    void anExemptHostAndAnotherSchemeGoPastTheProxy() {
        variables.putAll(Map.of("HTTP_PROXY", ADDRESS, "NO_PROXY", ".svc"));

        assertThat(failureAt("http://store.ns.svc"))
                .contains("a host is unknown")
                .doesNotContain("proxy");
        assertThat(failureAt("https://store.invalid"))
                .contains("a host is unknown")
                .doesNotContain("proxy");
        assertThat(heads).isEmpty();
    }

    @Test
    void theProxyGetsItsLoginAndNoMessageDoes() {
        variables.put("HTTPS_PROXY", "http://me:hush%40+@" + ADDRESS + "/");
        answers = head -> answer("407 Who\r\nProxy-Authenticate: Basic realm=\"r\"", "");

        assertThat(failureAt("https://store.ns.svc"))
                .contains("has refused them", ADDRESS)
                .doesNotContain("hush");
        assertThat(heads.getLast())
                .contains("Basic " + Base64.getEncoder().encodeToString("me:hush@+".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:1, the proxy accepts no connection", "socks5://me:hush@127.0.0.1:1, HTTPS_PROXY must name"})
    void aProxyThatCannotWorkIsNamed(String proxy, String advice) {
        variables.put("HTTPS_PROXY", proxy);

        assertThat(failureAt("https://store.ns.svc"))
                .contains(advice, "HTTPS_PROXY")
                .doesNotContain("hush");
    }

    private void useWebIdentity(String sts) throws IOException {
        System.setProperty(
                "aws.webIdentityTokenFile",
                Files.writeString(folder.resolve("token"), "t").toString());
        System.setProperty("aws.roleArn", "arn:aws:iam::1:role/ottla");
        System.setProperty("aws.endpointUrlSts", sts);
    }

    @Test
    void aWebIdentityGetsItsRole() throws IOException {
        useWebIdentity("http://" + ADDRESS);
        String role = """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <AccessKeyId>id</AccessKeyId><SecretAccessKey>key</SecretAccessKey><SessionToken>of-the-role</SessionToken>
                <Expiration>2999-01-01T00:00:00Z</Expiration>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";
        answers = head -> answer("200 OK", head.startsWith("POST") ? role : "<R><IsTruncated>false</IsTruncated></R>");
        Map<String, String> changes = new HashMap<>(NO_KEYS);
        changes.put(S3Settings.ENDPOINT, "http://" + ADDRESS);

        try (ObjectStore store = Stores.open(changes)) {
            assertThat(store.list("")).isEmpty();
        }
        assertThat(heads.getLast()).contains("X-Amz-Security-Token: of-the-role");
    }

    @Test
    void aWrongTrustPolicyIsQuoted() throws IOException {
        useWebIdentity("http://" + ADDRESS);
        String words = "Not authorized to perform sts:AssumeRoleWithWebIdentity";
        answers = head -> answer(
                "403 Forbidden",
                "<ErrorResponse><Error><Code>AccessDenied</Code><Message>" + words
                        + "</Message></Error></ErrorResponse>");

        assertThat(failure(NO_KEYS))
                .contains("From the web identity: \"" + words)
                .doesNotContain("the profile", "the variables");
    }

    @Test
    void aWebIdentityGoesThroughTheProxyToo() throws IOException {
        useWebIdentity("https://sts.invalid");
        variables.put("HTTPS_PROXY", ADDRESS);

        assertThat(failure(NO_KEYS)).contains("the web identity", ADDRESS);
        assertThat(heads.getFirst()).startsWith("CONNECT sts.invalid:443");
    }

    @Test
    void aProfileThatNeedsAnotherModuleIsQuoted() throws IOException {
        String profile =
                "[default]\nsso_start_url=https://sso.invalid\nsso_region=eu-west-1\nsso_account_id=1\nsso_role_name=r\n";
        System.setProperty(
                "aws.configFile",
                Files.writeString(folder.resolve("config"), profile).toString());

        assertThat(failure(NO_KEYS)).contains("From the profile", "'sso' service module");
    }
}
