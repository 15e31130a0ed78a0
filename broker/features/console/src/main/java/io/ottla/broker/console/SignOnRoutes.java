package io.ottla.broker.console;

import io.ottla.broker.api.web.KnownHosts;
import io.ottla.broker.console.oidc.Grant;
import io.ottla.broker.console.oidc.SingleSignOn;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.session.SessionCookie;
import io.ottla.broker.console.share.Shares;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.text.json.JsonObject;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Reads the requests of {@link SingleSignOn}. Runs on the threads of the requests. */
final class SignOnRoutes {
    // These paths have one level, since a cookie is valid only in the folder of the route that sets it.
    static final String BEGIN = "/sso-begin";
    static final String FINISH = "/sso-finish";

    /** The codes of some providers have thousands of characters. */
    private static final int BODY_BYTES_MAX = 12 << 10;

    private static final int PLACES_MAX = 32;

    private final SingleSignOn signOn;
    private final KnownHosts hosts;

    /** For requests that may wait for the provider, by address. So a slow provider delays no other request. */
    private final Shares places;

    /** @param requestsMax the port's limit */
    SignOnRoutes(SingleSignOn signOn, KnownHosts hosts, int requestsMax) {
        this.signOn = signOn;
        this.hosts = hosts;
        int total = Math.min(PLACES_MAX, requestsMax / 4);
        this.places = new Shares(total, total / 4, "places for single sign-on");
    }

    /** Binds a new login to the browser by a cookie, and tells the page where the user logs in. */
    byte[] begin(HttpExchange exchange) throws Refusal {
        Fields form = Fields.of(() -> Browser.read(exchange, BODY_BYTES_MAX));
        form.allow("page");
        URI page = page(form.text("page"));
        try (Claim place = places.take(Browser.address(exchange), 1)) {
            SingleSignOn.Begun begun = signOn.begin(page, browserKeys(exchange));
            exchange.setHeader(
                    "Set-Cookie", Browser.cookie(exchange).ofSignOn(begun.browserKey(), SingleSignOn.LOGIN_LIFE_MS));
            return new JsonObject()
                    .put("providerPage", begun.providerPage().toString())
                    .toBytes();
        }
    }

    /** @param renewals gets the old and the new token at each renewal */
    Grant finish(HttpExchange exchange, BiConsumer<String, String> renewals) throws Refusal {
        Fields form = Fields.of(() -> Browser.read(exchange, BODY_BYTES_MAX));
        form.allow("page", "callback");
        URI page = page(form.text("page"));
        Query callback = Query.parse(form.text("callback"));
        try (Claim place = places.take(Browser.address(exchange), 1)) {
            return signOn.finish(page, callback, browserKeys(exchange), renewals);
        }
    }

    /** The provider's page for the logout, if it has one. */
    Optional<URI> logoutPage(HttpExchange exchange, Grant grant) throws Refusal {
        Query query = Query.parse(exchange.uri().getRawQuery());
        return signOn.logoutPage(grant, query.has("page") ? Optional.of(page(query.text("page"))) : Optional.empty());
    }

    private static List<String> browserKeys(HttpExchange exchange) {
        return SessionCookie.signOnKeysIn(exchange.headers("Cookie"));
    }

    /** Only the page knows its address behind a proxy. The provider compares it with the registered redirect URIs. */
    private URI page(String text) throws Refusal {
        try {
            URI page = new URI(text);
            if (text.matches("https?://[^?#]+") && hosts.contain(page.getRawAuthority())) {
                return page;
            }
        } catch (URISyntaxException e) {
            // Refused below, like the address of another site.
        }
        throw Refusal.wrong("page must be the console's address without a query, with a host that " + KnownHosts.KEY
                + " or a listener names");
    }
}
