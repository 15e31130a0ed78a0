package io.ottla.broker.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** For tests: makes the requests of the console's page during a single sign-on, and keeps the cookies. */
public final class SignOnBrowser {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final String page;
    private final LoginPage provider;
    private final Map<String, String> cookies = new TreeMap<>();

    public SignOnBrowser(Ottla broker, LoginPage provider) {
        this.page = "http://" + broker.consoleEndpoint().orElseThrow() + "/";
        this.provider = provider;
    }

    /** All steps of a login. Returns the last response. */
    public HttpResponse<String> logIn(String user) throws Exception {
        return finish(callbackFor(user));
    }

    /** Begins a login, and returns the query with which the provider sends the browser back. */
    String callbackFor(String user) throws Exception {
        return provider.logIn(providerPageIn(begin(page)), user);
    }

    HttpResponse<String> begin(String returnPage) throws Exception {
        return post("sso-begin", new JsonObject().put("page", returnPage).toString());
    }

    HttpResponse<String> finish(String callback) throws Exception {
        return post(
                "sso-finish",
                new JsonObject().put("page", page).put("callback", callback).toString());
    }

    static URI providerPageIn(HttpResponse<String> response) throws Exception {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return URI.create((String) Json.object(response.body()).get("providerPage"));
    }

    String page() {
        return page;
    }

    /** The value of the header {@code Cookie}. */
    public String cookies() {
        return cookies.entrySet().stream()
                .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
                .collect(Collectors.joining("; "));
    }

    HttpResponse<String> get(String path) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(page + path)));
    }

    HttpResponse<String> post(String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(page + path))
                .header("X-Ottla-Console", "1")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    /** Keeps a cookie that the console removes, so that a test can try it again. */
    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response =
                HTTP.send(request.header("Cookie", cookies()).build(), HttpResponse.BodyHandlers.ofString());
        response.headers()
                .firstValue("Set-Cookie")
                .map(cookie -> cookie.split("[=;]", -1))
                .filter(parts -> !parts[1].isEmpty())
                .ifPresent(parts -> cookies.put(parts[0], parts[1]));
        return response;
    }
}
