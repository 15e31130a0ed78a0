package io.ottla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.ottla.storage.object.ArchivedObjectException;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.testkit.SeaweedFs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store that fails, or is none, gives a clear error, and never a wrong result. */
class BadAnswerCases {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> checksums = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private volatile HttpHandler handler;

    @AutoClose
    private final ObjectStore store = Stores.open(Map.of());

    @BeforeEach
    void start() throws IOException {
        int port = URI.create(SeaweedFs.KEYS.get(S3Settings.ENDPOINT)).getPort();
        server = HttpServer.create(new InetSocketAddress("localhost", port), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            checksums.add(exchange.getRequestHeaders().getFirst("Content-MD5") + " of "
                    + exchange.getRequestBody().readAllBytes().length);
            handler.handle(exchange);
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private static HttpExchange tagged(HttpExchange exchange) {
        exchange.getResponseHeaders().set("ETag", "tag");
        return exchange;
    }

    private static String error(String code) {
        return "<Error><Code>" + code + "</Code><Message>not for\n" + SeaweedFs.SECRET + "</Message></Error>";
    }

    @ParameterizedTest
    @CsvSource({
        "404, NoSuchBucket, check rsm.config.storage.s3.bucket.name",
        "403, InvalidAccessKeyId, check rsm.config.storage.aws.access.key.id",
        "403, SignatureDoesNotMatch, check rsm.config.storage.aws.secret.access.key",
        "403, AccessDenied, grant s3:GetObject and s3:ListBucket",
        "301, PermanentRedirect, check rsm.config.storage.s3.region",
        "400, Unheard, not for [hidden]"
    })
    void aRefusalIsOneLineWithoutSecrets(int status, String code, String advice) {
        handler = exchange -> answer(exchange, status, error(code));

        assertThatThrownBy(() -> store.find("k"))
                .hasMessageContainingAll(code, advice)
                .hasMessageNotContainingAny(SeaweedFs.SECRET, "\n")
                .hasNoCause();
    }

    @Test
    void aSessionTokenGoesWithEachRequestAndIntoNoMessage() {
        handler = exchange -> {
            String token = exchange.getRequestHeaders().getFirst("X-Amz-Security-Token");
            answer(exchange, 400, "<Error><Code>InvalidToken</Code><Message>" + token + " is old</Message></Error>");
        };

        try (ObjectStore temporary = Stores.open(Map.of("aws.session.token", "hush"))) {
            assertThatThrownBy(() -> temporary.list(""))
                    .hasMessageContainingAll("[hidden] is old", "rsm.config.storage.aws.session.token")
                    .hasMessageNotContaining("hush");
        }
    }

    @ParameterizedTest
    @CsvSource({"GLACIER, true", "DEEP_ARCHIVE, true", "GLACIER_IR, false", "UNHEARD, false"})
    void anArchivedObjectIsListedAsSuchAndNamed(String storageClass, boolean isArchive) throws IOException {
        handler = exchange -> answer(
                exchange,
                200,
                "<R><IsTruncated>false</IsTruncated><Contents><Key>old</Key><Size>1</Size>"
                        + "<LastModified>2026-01-01T00:00:00Z</LastModified><StorageClass>" + storageClass
                        + "</StorageClass></Contents></R>");
        assertThat(store.list("").getFirst().hasArchiveClass()).isEqualTo(isArchive);

        handler = exchange -> answer(exchange, 403, error("InvalidObjectState"));
        assertThatThrownBy(() -> store.find("old"))
                .isInstanceOf(ArchivedObjectException.class)
                .hasMessageContaining("old is archived");
    }

    @Test
    void aMissingKeyIsNoFailure() throws IOException {
        handler = exchange -> answer(exchange, 404, error("NoSuchKey"));

        assertThat(store.find("k")).isEmpty();
        store.delete("k");
    }

    @Test
    void aDeniedObjectIsMissingOnlyIfAListingLacksIt() throws IOException {
        handler = exchange -> {
            boolean isListing = requests.getLast().contains("list-type");
            String page = "<R><IsTruncated>false</IsTruncated><Contents><Key>owner2</Key></Contents></R>";
            answer(exchange, isListing ? 200 : 403, isListing ? page : error("AccessDenied"));
        };

        assertThat(store.find("owner")).isEmpty();
        assertThatThrownBy(() -> store.find("owner2")).hasMessageContaining("access is denied");
    }

    @Test
    void aMissingRightToTheBucketsKeyIsNamed() {
        String words = "User: arn:aws:sts::1:assumed-role/" + "r".repeat(150) + " is not authorized to perform:"
                + " kms:GenerateDataKey on resource: arn:aws:kms:eu-west-1:1:key/k because no policy allows it";
        handler = exchange ->
                answer(exchange, 403, "<Error><Code>AccessDenied</Code><Message>" + words + "</Message></Error>");

        assertThatThrownBy(() -> store.put("k", ObjectBody.of(new byte[1])))
                .hasMessageContainingAll("grant kms:GenerateDataKey and kms:Decrypt", words)
                .hasMessageNotContaining("s3:PutObject");
    }

    @Test
    void anAnswerThatIsTooLargeForTheHeapEndsTheCall() {
        String page = "<R><IsTruncated>false</IsTruncated>" + "<a/>".repeat(200_000) + "</R>";
        handler = exchange -> answer(exchange, 200, page);

        assertThatIOException().isThrownBy(() -> store.list("")).withMessageContaining("too large");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 404})
    void aWebServerIsNotTakenForAStore(int status) {
        handler = exchange -> answer(exchange, status, "<html></html>");

        assertThatThrownBy(() -> store.find("k")).hasMessageContaining("as S3 does");
        assertThatThrownBy(() -> store.list("")).hasMessageContaining("as S3 does");
        assertThatThrownBy(() -> store.put("k", ObjectBody.of(new byte[1]))).hasMessageContaining("as S3 does");
    }

    @Test
    void anIgnoredRangeFails() {
        handler = exchange -> answer(tagged(exchange), 200, "whole");

        assertThatThrownBy(() -> store.get("k", 2, 100)).hasMessageContaining("as S3 does");
    }

    @Test
    void aCutBodyFails() {
        handler = exchange -> {
            tagged(exchange).sendResponseHeaders(200, 100);
            exchange.getResponseBody().write(1);
            exchange.getResponseBody().flush();
            throw new IOException("closes the connection");
        };

        assertThatIOException().isThrownBy(() -> store.find("k")).withMessageContaining("has failed");
    }

    @Test
    void aRetrySendsAllBytesAgain() throws IOException {
        handler = exchange -> answer(tagged(exchange), requests.size() == 1 ? 500 : 200, "");

        store.put("k", ObjectBody.of("abc".getBytes(UTF_8)));

        assertThat(checksums).hasSize(2).containsOnly("kAFQmDzST7DWlj99KOF/cg== of 3");
    }

    @Test
    void anErrorInsideASuccessAbortsTheUpload() {
        handler = exchange -> answer(
                tagged(exchange),
                200,
                switch (requests.getLast()) {
                    case "POST /logs/k?uploads" -> "<Result><UploadId>u</UploadId></Result>";
                    case "POST /logs/k?uploadId=u" -> error("InvalidPart");
                    default -> "";
                });

        assertThatThrownBy(() -> store.put("k", ObjectBody.of(new byte[Stores.PART_BYTES + 1])))
                .hasMessageContaining("InvalidPart");
        assertThat(requests).contains("PUT /logs/k?partNumber=2&uploadId=u").endsWith("DELETE /logs/k?uploadId=u");
    }

    @Test
    void onlyOldUploadsAreDropped() throws IOException {
        handler = exchange -> answer(exchange, 200, """
        <Result>
          <Upload><Key>p/old</Key><UploadId>1</UploadId><Initiated>1970-01-01T00:00:01Z</Initiated></Upload>
          <Upload><Key>p/new</Key><UploadId>2</UploadId><Initiated>1970-01-01T00:00:03Z</Initiated></Upload>
          <Upload><Key>p/ageless</Key><UploadId>3</UploadId></Upload>
        </Result>
        """);

        store.dropUnfinished("p/", key -> true, 2_000);

        assertThat(requests).containsExactly("GET /logs?uploads&prefix=p%2F", "DELETE /logs/p/old?uploadId=1");
    }

    @Test
    void aSilentStoreEndsTheCall() {
        handler = exchange -> {};

        try (ObjectStore impatient = Stores.open(Map.of("s3.api.call.attempt.timeout", "50"))) {
            // Without the limit, the socket's own timeout would end the call.
            assertThatIOException()
                    .isThrownBy(() -> impatient.find("k"))
                    .withMessageContaining("localhost")
                    .havingRootCause()
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }
}
